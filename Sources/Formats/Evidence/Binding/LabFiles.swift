import Foundation
package import StrictYAML

/// Sorts a profile's files by whether an edit rebuilds the lab, outdates verdicts, or needs approval.
///
/// The engine uses this type for a working tree and the gate for a commit, so the two cannot disagree. Paths are relative to
/// the profile's files, as in the manifest.
package struct LabFiles {
    /// The folders beside a manifest that are for drills, fidelity gates and changes.
    static let drillFolders = ["faults", "gates", "changes"]

    /// A larger file is only hashed, and is not searched for the names of other files.
    package static let largestTextInMegabytes = 16

    /// The text of a file of a working tree; nil if it cannot be read, or is too large.
    package static func text(ofFile path: String) -> String? {
        (try? Files.data(of: path, atMost: largestTextInMegabytes)).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    let materials: ProfileMaterials
    /// The manifest; nil if there is none that can be read.
    package let manifest: YAMLNode?
    /// The regular files.
    let paths: [String]
    /// The targets of the symbolic links, by their paths.
    let links: [String: String]
    /// Returns the text of a regular file.
    let read: (String) -> String?

    package init(
        of materials: ProfileMaterials, manifest: YAMLNode?, paths: [String], links: [String: String],
        reading read: @escaping (String) -> String?
    ) {
        self.materials = materials
        self.manifest = manifest
        self.paths = paths
        self.links = links
        self.read = read
    }

    /// Picks a profile's files from all files of its project; these paths are relative to the project's top folder.
    package init(
        of materials: ProfileMaterials, inProject paths: [String], links: [String: String] = [:],
        reading read: @escaping (String) -> String?
    ) {
        let root = materials.path("")
        let file = "\(materials.folder)/\(ProfileMaterials.manifest)"
        func own(_ path: String) -> String? {
            path.hasPrefix(root) ? String(path.dropFirst(root.count)) : nil
        }
        self.init(
            of: materials, manifest: read(file).flatMap { try? YAMLNode(parsing: $0, file: file) },
            paths: paths.compactMap(own),
            links: links.reduce(into: [:]) { if let path = own($1.key) { $0[path] = $1.value } }
        ) { read(root + $0) }
    }

    /// The files that verdicts are bound to as a whole, in the digest `plays`.
    ///
    /// In a user's repository these include all files of ``rebuilding(besides:)`` except `parity.yml`, which has its own
    /// digest. A built-in profile is bound to its folder.
    package func binding() -> [String] {
        let byPlace = paths.filter { materials.contains(materials.path($0)) }
        guard materials.isUsers else { return byPlace }
        let rebuilding = paths.filter(rebuilding().includes).filter { $0 != beside("parity.yml") }
        return Set(byPlace + rebuilding + markdown(mentionedIn: byPlace) + sourcesOfImages).sorted()
    }

    /// The files and folders of a project that the build of an image never gets, since they only describe drills.
    package static func outsideImages(of manifest: YAMLNode) -> [String] {
        let runbook = try? manifest.anyMapping()["runbook"]?.anyMapping()["path"]?.string()
        return ["drills", ".gate", "evidence", "RECOVERY_MAP.md", runbook ?? "CLUSTER_RECOVERY.md"]
    }

    /// The files in the contexts of the manifest's `images`, since a build may copy Markdown too.
    package var sourcesOfImages: [String] {
        guard let manifest, let entries = try? manifest.anyMapping()["images"]?.entries() else { return [] }
        let contexts = entries.compactMap {
            try? ((try? $0.value.anyMapping()["context"]) ?? $0.value).string()
        }
        .map { $0.split(separator: "/").filter { $0 != "." }.joined(separator: "/") }
        let outside = Self.outsideImages(of: manifest)
        return paths.filter { (contexts.contains("") || $0.lies(in: contexts)) && !$0.lies(in: outside) }
    }

    /// The cases, probes, stores and fidelity gates; nil without a manifest.
    package func checks() -> ManifestChecks? {
        manifest.flatMap { try? ManifestChecks($0, in: folder, among: paths, reading: read) }
    }

    /// The files and folders that decide what drills and checks must show, so that a person approves their edits.
    package func needingApproval(with checks: ManifestChecks?) -> [String] {
        let manualSteps = try? manifest?.anyMapping()["operator"]?.anyMapping()["manualSteps"]?.string()
        let usual = [ProfileMaterials.manifest, "parity.yml", "human.yml"] + Self.drillFolders
        return usual.map(beside) + (checks?.namedFiles ?? []).union([manualSteps].compactMap(\.self))
    }

    /// The path of a file in the manifest's folder.
    func beside(_ name: String) -> String { folder.isEmpty ? name : "\(folder)/\(name)" }

    private var folder: String { String(materials.folder.dropFirst(materials.path("").count)) }

    /// The Markdown files that a fault or a fidelity gate may read, although editing them does not rebuild the lab.
    private func markdown(mentionedIn files: [String]) -> [String] {
        let lines = code(of: files + links.keys, withGates: true).filter { $0.contains(".md") }
            .flatMap { $0.replacing(/(?m)(^|[ \t])#.*/, with: "").split(whereSeparator: \.isNewline) }
            .filter { $0.contains(".md") }
        return paths.filter { path in
            path.hasSuffix(".md") && (path.isCopiedByRoles || lines.contains { $0.contains(path.fileName) })
        }
    }
}

extension String {
    /// Whether this path equals one of `places` or is below one.
    package func lies(in places: [String]) -> Bool { places.contains { self == $0 || hasPrefix($0 + "/") } }

    var fileName: Substring { split(separator: "/").last ?? "" }

    /// Whether this path is below `files` or `templates`, where Ansible can find unnamed files by a wildcard.
    var isCopiedByRoles: Bool { split(separator: "/").contains { $0 == "files" || $0 == "templates" } }
}
