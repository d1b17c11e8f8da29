import Evidence
import StrictYAML

/// What a verdict depends on: it counts only for a change that has all of these unchanged.
enum Material: String, CaseIterable {
    /// The text of the runbook's section.
    case section
    /// The files that the runbook's steps may call.
    case runbookFiles
    /// The row's columns in the map that people edit.
    case mapRow
    /// The plays, and what else configures the guests; of a profile with a manifest, all its files.
    case plays
    /// Which of the files of a profile with a manifest are executable, which the digest of their contents misses.
    case modes
    /// The other repositories that the profile seeds.
    case clones
    /// What the machines' image is made of.
    case image
    /// The parity manifest.
    case parity
    /// The drills and their cases.
    case drill
    /// The harness, which runs the drills.
    case harness

    /// The part of a commit whose digest is compared with the change; nil if there is none.
    var part: ProfileMaterials.Part? { .init(rawValue: rawValue) }

    /// The values of the materials that have a ``part``, from the digests of the parts.
    static func ofParts(_ digests: [String: String]) -> [Material: String] {
        allCases.reduce(into: [:]) { values, material in
            values[material] = material.part.flatMap { digests[$0.rawValue] }
        }
    }

    /// The statement's subject whose digest is compared with the change; nil if there is none.
    var subject: Statement.Subject? {
        switch self {
        case .section: .section
        case .mapRow: .mapRow
        case .plays: .plays
        case .parity: .parity
        case .runbookFiles, .modes, .clones, .image, .drill, .harness: nil
        }
    }

    /// The value of ``clones``, from git's id of each clone's files by its name; nil if there are none.
    static func ofClones(_ contents: [String: String]) -> String? {
        contents.isEmpty ? nil : SourceDigest.of(contents)
    }

    /// Whether a file is part of it; false for materials that are a part of a file, or that only the manifest knows.
    func holds(_ path: String, profile: ProfileMaterials) -> Bool {
        switch self {
        case .plays: profile.contains(path)
        case .parity: path == "\(profile.folder)/parity.yml"
        default: part.map { profile.contains(path, in: $0) } ?? false
        }
    }

    /// The material's name in a refusal.
    func inWords(hasManifest: Bool) -> String {
        switch self {
        case .section: "the section's text"
        case .runbookFiles: "the runbook's `files` (those that git ignores count too)"
        case .mapRow: "the map's row"
        case .plays: hasManifest ? "the profile's files or the Ansible collection" : "plays"
        case .modes: "which of the profile's files are executable"
        case .clones: "the files of a seeded clone"
        case .image: "image"
        case .parity: "parity manifest"
        case .drill: "drill"
        case .harness: "harness"
        }
    }
}

extension ProfileMaterials {
    /// The materials of a profile in `drills/` or else in `Fixtures/`, as its manifest in one revision has them.
    ///
    /// - Parameter read: The text of a file in that revision; nil if there is none.
    init(profile: String, reading read: (String) -> String?) {
        guard let text = read("drills/\(profile)/\(Self.manifest)") else {
            self.init(profile: profile, hasManifest: read("Fixtures/\(profile)/\(Self.manifest)") != nil)
            return
        }
        let root = try? YAMLNode(parsing: text, file: Self.manifest).anyMapping()["root"]?.string()
        self.init(named: profile, coversRepository: root == "../..")
    }
}
