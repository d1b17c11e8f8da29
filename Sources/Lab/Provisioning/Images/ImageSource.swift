import Basics
import Boundary
package import DrillManifest
import EmbeddedPython
import Evidence
import Foundation
import Machines
import PinnedTools
import StrictYAML

/// All that goes into the build of one image.
package struct ImageSource: Sendable {
    package let entry: ProfileManifest.ImageEntry
    let manifest: ProfileManifest
    /// The project's own folder, also if its files are a copy.
    ///
    /// Projects share no layers.
    let project: String
    private let files: ProfileFiles
    /// What the context leaves out, so that an edit of the runbook builds no image.
    private let ofDrills: [String]

    /// The sources of a manifest's `images`.
    ///
    /// - Parameter original: If the files are a copy, their original folder.
    package static func all(in manifest: ProfileManifest, files: ProfileFiles, original: String?) throws
        -> [Self]
    {
        let node = try manifest.document.anyMapping()["images"]
        let ofDrills =
            LabFiles.outsideImages(of: manifest.document)
            + files.clones.map { "\($0.seed.place)/\(ProjectLink.file.parent)" }
        return try ProfileManifest.ImageEntry.all(in: node, among: files).map {
            Self(
                entry: $0, manifest: manifest, project: original ?? files.folder, files: files,
                ofDrills: ofDrills)
        }
    }

    /// Whether the build gets a file of `~/lab`, which need not exist.
    package func includes(_ path: String) -> Bool {
        let isOfSameRepository =
            files.clone(having: path)?.seed.name == files.clone(having: entry.context)?.seed.name
        return isRecipe(path)
            || path.isInside(entry.context) && isOfSameRepository && !path.lies(in: ofDrills)
    }

    /// Whether git ignores a path of the build's context, which need not exist.
    func gitIgnores(_ inContext: String) -> Bool {
        let path = entry.context.isEmpty ? inContext : "\(entry.context)/\(inContext)"
        guard let clone = files.clone(having: path) else { return files.tree?.ignores(path) == true }
        return clone.ownPath(of: path).map(clone.tree.ignores) == true
    }

    /// Whether a file only says how the image is built.
    package func isRecipe(_ path: String) -> Bool { path == entry.file || ignoreFiles.contains(path) }

    /// The files that may say what the context leaves out; the first that exists counts.
    private var ignoreFiles: [String] {
        [entry.file, entry.context.isEmpty ? "" : "\(entry.context)/"].flatMap {
            ["\($0).containerignore", "\($0).dockerignore"]
        }
    }

    private var ignoreFile: String? { ignoreFiles.first(where: paths.contains) }

    var paths: [String] { (files.ownPaths + files.pathsOfClones).filter(includes) }

    /// The certificate authorities of private registries.
    var authorities: [String] {
        let named =
            (try? manifest.gitOps?.anyMapping()["authorities"]?.oneOrMany().map(files.pathInLab)) ?? []
        return named.compactMap { HostFiles.text(files.hostPath(of: $0)) }
    }

    private var dockerfile: String { HostFiles.text(files.hostPath(of: entry.file)) ?? "" }

    /// How to build the files that ``copy(to:)`` has put into the folder `top`.
    func plan(below top: String) throws -> BuildPlan {
        BuildPlan(
            of: String(decoding: try Data(contentsOf: URL(filePath: "\(top)/\(entry.file)")), as: UTF8.self),
            target: entry.target, arguments: entry.arguments)
    }

    /// Buildah's options for each recipe, if ``copy(to:)`` has filled the folder `top`.
    func options(below top: String) -> [String] {
        entry.arguments.sorted(by: <).map { "--build-arg=\($0)=\($1)" }
            + [ignoreFile].compactMap { $0.map { "--ignorefile=\(top)/\($0)" } } + ["\(top)/\(entry.context)"]
    }

    /// The key of the layers, which one build leaves to the next.
    func keyOfLayers() throws -> CacheKey {
        var key = CacheKey()
        try Buildah.identify(in: &key)
        key.add("builder", string: Python.Machines.builder)
        key.add("image", string: "\(project) \(entry.name)")
        return key
    }

    func key() throws -> CacheKey {
        var key = try keyOfLayers()
        let plan = BuildPlan(of: dockerfile, target: entry.target, arguments: entry.arguments)
        key.add("recipes", string: plan.recipes.map(\.text).joined(separator: "\0"))
        key.add("options", string: ([entry.target ?? ""] + options(below: "")).joined(separator: "\0"))
        key.add("addresses", string: "\(manifest.addressesInFiles.sorted(by: <))")
        for (place, tree) in trees { try key.add("files of /\(place)", paths: tree.paths, in: tree.folder) }
        return key
    }

    /// Copies the files to their places below a folder, with the modes that a clone in CI would have.
    func copy(to top: String) async throws {
        for (place, tree) in trees {
            try tree.copy(to: "\(top)/\(place)", replacing: manifest.addressesInFiles, everyLink: true)
        }
        try FileManager.default.createDirectory(
            atPath: "\(top)/\(entry.context)", withIntermediateDirectories: true)
        if seesRepository { try await StandInRepository.make(in: "\(top)/\(entry.context)") }
        try await HostFiles.makeReadable(top)
    }

    /// Whether production's build would see the folder `.git`.
    private var seesRepository: Bool {
        let isTop = entry.context.isEmpty || files.clones.contains { $0.seed.place == entry.context }
        let steps = Dockerfile(dockerfile, arguments: entry.arguments).instructions(for: entry.target)
        let ignored = ignoreFile.flatMap { HostFiles.text(files.hostPath(of: $0)) } ?? ""
        return isTop && StandInRepository.isSeen(by: steps.flatMap(\.sources), ignored: ignored)
    }

    private var trees: [(place: String, tree: WorkingTree)] {
        let all =
            [files.tree.map { ("", $0) }].compactMap(\.self)
            + files.clones.map { ("\($0.seed.place)/", $0.tree) }
        return all.map { place, tree in (place, tree.keeping(tree.paths.filter { includes(place + $0) })) }
            .filter { !$0.1.paths.isEmpty }
    }
}

extension HostFiles {
    /// Lets everybody read all that is in a folder, since a build runs under ids that are not the user's.
    static func makeReadable(_ folder: String) async throws {
        let said = try await HostCommand.run(["chmod", "-R", "u=rwX,go=rX", folder], deadline: .seconds(300))
        guard said.succeeded else {
            throw DrillError("\(folder) cannot be prepared", lastSeen: said.lastWords)
        }
    }
}
