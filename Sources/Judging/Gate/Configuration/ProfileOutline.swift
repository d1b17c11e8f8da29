import DrillManifest
import Evidence
import Runbooks
import StrictYAML

/// Says which files a profile's verdicts depend on, and which files define what the profile's drills test.
///
/// The gate derives both from the profile's manifest.
struct ProfileOutline: Sendable {
    let materials: ProfileMaterials
    /// The profile's cases, probes and stores; nil if it has no readable manifest.
    let checks: ManifestChecks?
    /// The path of the runbook, and the paths of the scripts and folders that the runbook's steps may use.
    private let runbookPaths: [String]
    /// If one of these files changes, all drills of the profile must run again.
    private let boundPaths: Set<String>
    private let sourcesOfImages: Set<String>
    /// The class of what is deployed: `gitops` for a cluster, and otherwise `ansible`.
    private let deployedClass: ChangeClass
    /// The files and folders that define the profile's tests, such as a probe's script.
    private let judgingPaths: [String]

    /// `paths` are the regular files of one revision, and `links` has the target of each symbolic link by its path.
    init(
        profile name: String, among paths: [String], links: [String: String] = [:],
        reading read: @escaping (String) -> String?
    ) {
        let materials = ProfileMaterials(profile: name, reading: read)
        let files = LabFiles(of: materials, inProject: paths, links: links, reading: read)
        self.materials = materials
        checks = files.checks()
        runbookPaths = Self.runbookFiles(namedIn: files.manifest).map(materials.plainPath)
        boundPaths = Set(files.binding().map(materials.path))
        sourcesOfImages = Set(files.sourcesOfImages.map(materials.path))
        deployedClass = (try? files.manifest?.anyMapping()["gitops"]) == nil ? .ansible : .gitops
        judgingPaths = files.needingApproval(with: checks).map(materials.plainPath)
    }

    /// Returns the paths of the runbook and of the files that its steps may use, relative to the manifest's folder.
    private static func runbookFiles(namedIn manifest: YAMLNode?) -> [String] {
        let node = try? manifest?.anyMapping()["runbook"]
        let settings = node.flatMap { try? RunbookSettings($0) } ?? RunbookSettings()
        return [settings.path] + settings.filesFromManifest
    }

    /// Whether editing a file can make one of the profile's verdicts outdated.
    func isBound(to path: String) -> Bool {
        boundPaths.contains(path) || path.lies(in: runbookPaths)
            || Material.allCases.contains { $0.includes(path, profile: materials) }
    }

    /// The class of a file that goes into an image, unless the runbook uses it; nil for any other file.
    func classAsSourceOfImage(of path: String) -> ChangeClass? {
        sourcesOfImages.contains(path) && !path.lies(in: runbookPaths) ? deployedClass : nil
    }

    func isJudged(by path: String) -> Bool { path.lies(in: judgingPaths) }
}

extension ProfileMaterials {
    /// Converts a path in the manifest to git's form: relative to the project's top folder, and without `./`.
    func plainPath(_ written: String) -> String {
        path(written).split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    }
}
