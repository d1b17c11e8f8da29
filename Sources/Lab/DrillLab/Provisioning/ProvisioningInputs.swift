import Boundary
import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
import Provisioning
import Runbooks

/// What decides whether a profile must be provisioned again: everything that its plays could read.
///
/// `LabFiles` says which of the profile's files those are. The others are ``hidden`` from plays.
package struct ProvisioningInputs {
    /// Files and folders of this host, by name.
    package private(set) var paths: [String: String]
    /// The inputs that are not file contents: the manifest's keys, links, and which files are executable.
    package private(set) var settings: String
    /// The profile's files, whether they are left out or not.
    package let all: [String]
    private let rebuilding: LabFiles.Rebuilding

    package init(of profile: Profile) {
        let manifest = profile.manifest
        paths = ["guard": profile.operatorSide.collections]
        settings = manifest.provisioningKeys
        // The built-in base reads no file of the project.
        all = profile.gitOps == nil ? manifest.files.tree?.paths ?? Self.files(below: manifest.folder) : []
        rebuilding = Self.labFiles(all, of: profile).rebuilding(
            besides: [manifest.runbook.path, manifest.operatorSide.manualSteps].compactMap(\.self)
                + profile.plannedOnly)
        guard profile.gitOps == nil else {
            paths.merge(GitOps.provisioningInputs) { $1 }
            return
        }
        settings += profile.versionsOfImages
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
    package func includes(_ path: String) -> Bool { rebuilding.includes(path) }

    /// Classifies some files of a profile by the role that they play for its lab.
    static func labFiles(_ paths: [String], of profile: Profile) -> LabFiles {
        let manifest = profile.manifest
        let top = profile.manifest.files.folder
        let name = URL(filePath: manifest.folder).standardizedFileURL.lastPathComponent
        let materials =
            manifest.files.tree == nil
            ? ProfileMaterials(profile: name)
            : ProfileMaterials(named: name, coversRepository: !top.hasSuffix("/drills/\(name)"))
        let links = paths.reduce(into: [String: String]()) {
            $0[$1] = try? FileManager.default.destinationOfSymbolicLink(atPath: "\(top)/\($1)")
        }
        return LabFiles(
            of: materials, manifest: manifest.document, paths: paths.filter { links[$0] == nil }, links: links
        ) { LabFiles.text(ofFile: "\(top)/\($0)") }
    }

    private mutating func add(folder: String) {
        let files = FileManager.default
        for name in (try? files.contentsOfDirectory(atPath: folder)) ?? [] where includes(name) {
            let below = (try? files.subpathsOfDirectory(atPath: "\(folder)/\(name)")) ?? []
            if !below.isEmpty, !below.contains(where: { includes("\(name)/\($0)") }) { continue }
            paths["profile/\(name)"] = "\(folder)/\(name)"
        }
        for path in rebuilding.named { paths["profile/\(path)"] = "\(folder)/\(path)" }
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
}
