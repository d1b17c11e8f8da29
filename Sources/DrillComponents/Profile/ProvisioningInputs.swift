import Boundary
import DrillManifest
import Foundation
import Runbooks

/// What decides whether a profile must be provisioned again: everything that its plays could read.
///
/// What only drills and people read is left out, so that an edit of the runbook or of a fault costs no provisioning.
/// Such a file counts after all if a play names it. The others are ``hidden`` from plays.
struct ProvisioningInputs {
    /// Files and folders of this host, by name.
    private(set) var paths: [String: String]
    /// What their contents do not say: the manifest's keys, links, and which files are executable.
    private(set) var settings: String
    /// The profile's files, whether they are left out or not.
    let all: [String]

    /// Files that would be left out, but that plays name.
    private var named: Set<String> = []
    /// Files that provisioning does not read, and folders with all that is in them.
    private let excluded: Set<String>
    private let isWorkingTree: Bool

    /// The folders beside a manifest that are for drills, fidelity gates and changes, unless provisioning names a
    /// file there.
    private static let reserved = ["faults", "gates", "changes"]

    init(of profile: ManifestProfile) {
        let manifest = profile.manifest
        (paths, settings) = (["guard": profile.operatorSide.collections], manifest.provisioningKeys)
        guard profile.gitOps == nil else {
            // The built-in base reads no file of the project.
            (all, excluded, isWorkingTree) = ([], [], true)
            paths.merge(GitOps.provisioningInputs) { $1 }
            return
        }
        let own = manifest.folder.dropFirst(manifest.files.folder.count + 1)
        func beside(_ name: String) -> String { own.isEmpty ? name : "\(own)/\(name)" }
        let forDrills: [[String]] = [
            [ProfileManifest.fileName, "parity.yml"].map(beside),
            Self.reserved.map(beside).filter { !manifest.provisioningKeys.contains("\($0)/") },
            [manifest.runbook.path, manifest.operatorSide.manualSteps].compactMap(\.self),
            profile.gateComponents.values.flatMap(\.plannedOnly),
        ]
        excluded = Set(forDrills.joined())
        isWorkingTree = manifest.files.tree != nil
        all = manifest.files.tree?.paths ?? Self.files(below: manifest.folder)
        let words = Self.fileNames(in: all.filter(includes), of: manifest)
        named = Set(
            all.filter {
                $0 != beside(ProfileManifest.fileName) && words.contains(Self.name(of: $0)) && !includes($0)
            })
        if manifest.schema.hidesDrillFilesFromPlays { settings += "\nthe other files are hidden" }
        if let tree = manifest.files.tree {
            add(tree.keeping(tree.paths.filter(includes)), as: "profile")
        } else {
            add(folder: manifest.folder)
        }
        for (index, seed) in profile.provisioners.compactMap({ $0 as? GitSeed }).enumerated() {
            add(seed.tree, as: "seed \(index)")
        }
    }

    /// The files that are left out, relative to the profile's files.
    var hidden: [String] { all.filter { !includes($0) }.sorted() }

    /// Whether provisioning could read a file, whose path is relative to the profile's files.
    func includes(_ path: String) -> Bool {
        guard !named.contains(path) else { return true }
        guard !excluded.contains(where: { path == $0 || path.hasPrefix("\($0)/") }) else { return false }
        guard !isWorkingTree else {
            // The tools are part of the image's key, and the first run writes their lock file.
            guard !path.hasPrefix(".gate/"), !path.hasSuffix("tools.lock") else { return false }
            return !path.hasSuffix(".md")
                || path.split(separator: "/").contains { $0 == "files" || $0 == "templates" }
        }
        let top = path.prefix { $0 != "/" }
        return top != "mine" && !top.hasPrefix(".") && !top.hasSuffix("~") && !top.hasSuffix(".md")
    }

    private mutating func add(folder: String) {
        let files = FileManager.default
        for name in (try? files.contentsOfDirectory(atPath: folder)) ?? [] where includes(name) {
            let below = (try? files.subpathsOfDirectory(atPath: "\(folder)/\(name)")) ?? []
            if !below.isEmpty, !below.contains(where: { includes("\(name)/\($0)") }) { continue }
            paths["profile/\(name)"] = "\(folder)/\(name)"
        }
        for path in named { paths["profile/\(path)"] = "\(folder)/\(path)" }
    }

    private mutating func add(_ tree: WorkingTree, as name: String) {
        let files = FileManager.default
        for path in tree.paths {
            let file = "\(tree.folder)/\(path)"
            if let target = try? files.destinationOfSymbolicLink(atPath: file) {
                settings += "\n\(name)/\(path) -> \(target)"
            } else {
                paths["\(name)/\(path)"] = file
                if files.isExecutableFile(atPath: file) { settings += "\n\(name)/\(path)*" }
            }
        }
    }

    /// The files of a profile that is not in a user's repository; drills see its folder `mine` empty.
    private static func files(below folder: String) -> [String] {
        ((try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []).filter {
            !$0.hasPrefix("mine/") && !HostFiles.isFolder("\(folder)/\($0)")
        }
    }

    private static func name(of path: String) -> Substring { path.split(separator: "/").last ?? "" }

    /// The words that may be names of files: in `provision`, in YAML files outside their comments, and in links.
    private static func fileNames(in files: [String], of manifest: ProfileManifest) -> Set<Substring> {
        let texts = files.compactMap { path in
            let file = "\(manifest.files.folder)/\(path)"
            if let target = try? FileManager.default.destinationOfSymbolicLink(atPath: file) { return target }
            return [".yml", ".yaml"].contains(where: path.hasSuffix) ? HostFiles.text(file) : nil
        }
        let separators = Set(" \t\r\"'/=:,[]{}()".utf8)
        var words: Set<Substring> = []
        for line in (texts + [manifest.provisioningKeys]).lazy.flatMap({
            $0.utf8.split(separator: UInt8(ascii: "\n"))
        }) {
            let code = line.split(whereSeparator: separators.contains).prefix {
                $0.first != UInt8(ascii: "#")
            }
            words.formUnion(code.filter { $0.contains(UInt8(ascii: ".")) }.map(Substring.init))
        }
        return words
    }
}
