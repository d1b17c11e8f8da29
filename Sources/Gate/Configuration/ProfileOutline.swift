import Evidence
import Runbooks
import StrictYAML

/// What the files of a profile are for, as far as the gate can tell from its manifest.
struct ProfileOutline: Sendable {
    /// What judges a change in any profile's folder.
    private static let judging = [
        ProfileMaterials.manifest, "parity.yml", "human.yml", "faults", "gates", "changes",
    ]

    let materials: ProfileMaterials
    /// Its cases, probes and stores; nil without a manifest that can be read.
    let checks: ManifestChecks?
    /// The runbook, and the files and folders that its steps may call.
    private let runbook: [String]
    /// The files and folders that decide what its drills and checks must show.
    private let judges: [String]

    /// Reads a profile in one revision.
    ///
    /// - Parameters:
    ///   - paths: The regular files of that revision.
    ///   - read: The text of one of them.
    init(profile name: String, among paths: [String], reading read: (String) -> String?) {
        let materials = ProfileMaterials(profile: name, reading: read)
        let (root, file) = (materials.path(""), "\(materials.folder)/\(ProfileMaterials.manifest)")
        let document = read(file).flatMap { try? YAMLNode(parsing: $0, file: file) }
        let own = paths.filter { $0.hasPrefix(root) }.map { String($0.dropFirst(root.count)) }
        var checks: ManifestChecks?
        if let document {
            checks = try? ManifestChecks(
                document, in: String(materials.folder.dropFirst(root.count)), among: own
            ) { read(root + $0) }
        }
        let keys = try? document?.anyMapping()
        let settings = keys?["runbook"].flatMap { try? RunbookSettings($0) } ?? RunbookSettings()
        let manualSteps = try? keys?["operator"]?.anyMapping()["manualSteps"]?.string()
        let named = (checks?.namedFiles ?? []).union([manualSteps].compactMap(\.self))
        (self.materials, self.checks) = (materials, checks)
        runbook = ([settings.path] + settings.filesFromManifest).map(materials.plainPath)
        judges = Self.judging.map { "\(materials.folder)/\($0)" } + named.map(materials.plainPath)
    }

    /// Whether an edit of a file can outdate one of its verdicts.
    func isBound(to path: String) -> Bool {
        path.lies(in: runbook) || Material.allCases.contains { $0.holds(path, profile: materials) }
    }

    /// Whether a file decides what its drills and checks must show.
    func isJudged(by path: String) -> Bool { path.lies(in: judges) }
}

extension ProfileMaterials {
    /// A path of the manifest as git spells it: from the project's top folder, and without `./`.
    func plainPath(_ written: String) -> String {
        path(written).split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    }
}

extension String {
    /// Whether this path is one of some files or folders, or is below one.
    func lies(in places: [String]) -> Bool { places.contains { self == $0 || hasPrefix($0 + "/") } }
}
