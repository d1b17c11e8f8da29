import Evidence
import StrictYAML

/// An input of a drill on which its verdict depends, such as the runbook's section or the playbooks.
///
/// A verdict records a digest of each material. It counts for a change only if the files after the change give the same
/// digests.
enum Material: String, CaseIterable {
    /// The text of the runbook's section.
    case section
    /// The files that the runbook's steps may call.
    case runbookFiles
    /// The drill's row in the map, without the columns that `drillctl map update` writes.
    case mapRow
    /// The profile's files, such as its playbooks.
    case plays
    /// Which of the profile's files are executable; a digest of the files' contents does not show that.
    case modes
    /// The other repositories that the profile copies into its lab.
    case clones
    /// The file `parity.yml`, which lists the lab's stand-ins.
    case parity
    /// The drills and their cases.
    case drill
    /// The code that runs the drills: drillctl's sources, or in a user's repository the version of drillctl.
    case harness

    /// The group of files from which this input's digest is computed; nil if no group has the name of this case.
    var part: ProfileMaterials.Part? { .init(rawValue: rawValue) }

    /// A run saves one digest for each group of files, under the group's name; an entry with any other key is dropped.
    static func digests(ofParts partDigests: [String: String]) -> [Material: String] {
        var digests: [Material: String] = [:]
        for material in allCases {
            if let part = material.part { digests[material] = partDigests[part.rawValue] }
        }
        return digests
    }

    /// The key of this material's digest in a verdict's record.
    ///
    /// It is nil if the digest is stored once for the whole run, and not in each verdict.
    var subject: Statement.Subject? {
        switch self {
        case .section: .section
        case .mapRow: .mapRow
        case .plays: .plays
        case .parity: .parity
        case .runbookFiles, .modes, .clones, .drill, .harness: nil
        }
    }

    /// Combines the git tree ids of a lab's other repositories into the digest of ``clones``; nil if there are none.
    static func digestOfClones(_ treeIDs: [String: String]) -> String? {
        treeIDs.isEmpty ? nil : SourceDigest.of(treeIDs)
    }

    func includes(_ path: String, profile: ProfileMaterials) -> Bool {
        switch self {
        case .plays:
            return profile.contains(path)
        case .parity:
            return path == "\(profile.folder)/parity.yml"
        case .modes, .drill, .harness:
            guard let fileGroup = part else { return false }
            return profile.contains(path, in: fileGroup)
        case .section, .mapRow:
            // A runbook's section and a row of the map are only some lines of a file, and never a whole file.
            return false
        case .runbookFiles, .clones:
            // Only the manifest says which files these are, and this function does not read the manifest.
            return false
        }
    }

    /// The words for this material in the message "since run X these changed: …".
    func displayName(isUsersProfile: Bool) -> String {
        switch self {
        case .section: "the section's text"
        case .runbookFiles: "the runbook's `files` (those that git ignores count too)"
        case .mapRow: "the map's row"
        case .plays where isUsersProfile: "the profile's files"
        case .plays: "the profile's files or the Ansible collection"
        case .modes: "which of the profile's files are executable"
        case .clones: "the files of a seeded clone"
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
            // There is no manifest in `drills/`, where users keep their profiles. So this is a built-in profile.
            self.init(profile: profile)
            return
        }
        let root = try? YAMLNode(parsing: text, file: Self.manifest).anyMapping()["root"]?.string()
        // The manifest is in `drills/NAME/`. So `root: ../..` means that the profile covers the entire repository.
        self.init(named: profile, coversRepository: root == "../..")
    }
}
