import Evidence
import StrictYAML

/// An input of a drill on which its verdict depends.
///
/// A verdict counts for a change only if each material has the same digest in both.
enum Material: String, CaseIterable {
    /// The text of the runbook's section.
    case section
    /// The files that the runbook's steps may call.
    case runbookFiles
    /// The drill's row in the map, without the columns that `drillctl map update` writes.
    case mapRow
    /// The plays and other files that configure the machines; for a profile with a manifest, all its files.
    case plays
    /// The executable bits of a profile's files, which the digest of their contents does not include.
    case modes
    /// The other repositories that the profile seeds.
    case clones
    /// The files from which the machines' image is built.
    case image
    /// The parity manifest.
    case parity
    /// The drills and their cases.
    case drill
    /// The harness, which runs the drills.
    case harness

    /// The group of files in a commit that makes up this material; nil if the material is compared in another way.
    var part: ProfileMaterials.Part? { .init(rawValue: rawValue) }

    /// Converts digests by the name of a ``part`` into digests by material.
    static func digests(ofParts partDigests: [String: String]) -> [Material: String] {
        var digests: [Material: String] = [:]
        for material in allCases {
            if let part = material.part { digests[material] = partDigests[part.rawValue] }
        }
        return digests
    }

    /// The subject under which a verdict's statement records this material's digest; nil if it is recorded elsewhere.
    var subject: Statement.Subject? {
        switch self {
        case .section: .section
        case .mapRow: .mapRow
        case .plays: .plays
        case .parity: .parity
        case .runbookFiles, .modes, .clones, .image, .drill, .harness: nil
        }
    }

    /// Computes the digest of ``clones`` from the git tree id of each clone; nil if there are no clones.
    static func digestOfClones(_ treeIDs: [String: String]) -> String? {
        treeIDs.isEmpty ? nil : SourceDigest.of(treeIDs)
    }

    /// Whether a file belongs to this material.
    ///
    /// The answer is always false if the material is only a part of a file, or if only the manifest lists its files.
    func includes(_ path: String, profile: ProfileMaterials) -> Bool {
        switch self {
        case .plays: profile.contains(path)
        case .parity: path == "\(profile.folder)/parity.yml"
        default: part.map { profile.contains(path, in: $0) } ?? false
        }
    }

    /// The material's name in a refusal.
    func displayName(hasManifest: Bool, isUsersProfile: Bool) -> String {
        switch self {
        case .section: "the section's text"
        case .runbookFiles: "the runbook's `files` (those that git ignores count too)"
        case .mapRow: "the map's row"
        case .plays where isUsersProfile: "the profile's files"
        case .plays: hasManifest ? "the profile's files or the Ansible collection" : "plays"
        case .modes: "which of the profile's files are executable"
        case .clones: "the files of a seeded clone"
        case .image: "image"
        case .parity: "parity manifest"
        case .drill: "drill"
        case .harness: isUsersProfile ? "the version of drillctl" : "harness"
        }
    }
}

extension ProfileMaterials {
    /// Finds a profile's files in one revision, looking first in `drills/` and then in `Fixtures/`.
    ///
    /// - Parameter read: Returns the text of a file in that revision; nil if there is none.
    init(profile: String, reading read: (String) -> String?) {
        guard let text = read("drills/\(profile)/\(Self.manifest)") else {
            self.init(profile: profile, hasManifest: read("Fixtures/\(profile)/\(Self.manifest)") != nil)
            return
        }
        let root = try? YAMLNode(parsing: text, file: Self.manifest).anyMapping()["root"]?.string()
        self.init(named: profile, coversRepository: root == "../..")
    }
}
