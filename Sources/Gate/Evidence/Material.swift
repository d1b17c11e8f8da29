import Evidence
import StrictYAML

/// What a verdict depends on: it counts only for a change that has all of these unchanged.
enum Material: CaseIterable {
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

    /// Those that are compared by git's ids.
    ///
    /// The ids are taken at the statement's commit, because the statement's own digests cover other files. The
    /// harness's digest includes the ``bystanders``. The drill's covers one drill, while the gate compares all. The
    /// image's includes tools that are not in the repository.
    static let comparedByID: [Material] = [.modes, .image, .drill, .harness]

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

    /// The drills and their cases, as far as they are Swift.
    private static let drills = ["Drills", "Sources/DrillKit/Experiments"]

    /// Folders of `Sources/` that no verdict depends on; a change in any other one outdates the verdicts.
    static let bystanders = [
        "GameDay", "Gate", "LiveLab", "ProjectSetup", "Report", "drill-gate", "drillctl",
    ]

    /// Whether a file is part of it; false for materials that are a part of a file, or that only the manifest knows.
    func holds(_ path: String, profile: ProfileMaterials) -> Bool {
        // Where `plays` covers the whole folder, it covers these as well.
        func own(_ names: String...) -> [String] {
            profile.coversWholeFolder ? [] : names.map { "\(profile.folder)/\($0)" }
        }
        if profile.isUsers, [.drill, .harness].contains(self) { return false }
        return switch self {
        case .section, .runbookFiles, .mapRow, .clones: false
        case .plays: profile.contains(path)
        case .modes: profile.coversWholeFolder && profile.contains(path)
        case .image: path.lies(in: own("image", "tools"))
        case .parity: path == "\(profile.folder)/parity.yml"
        case .drill: path.lies(in: Self.drills)
        case .harness:
            path.lies(in: SourceDigest.harness + own("human.yml", "offsite", ProfileMaterials.manifest))
                && !path.lies(in: Self.bystanders.map { "Sources/\($0)" } + Self.drills)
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
    /// The materials of a profile in `Fixtures/`.
    init(profile: String, hasManifest: Bool) {
        self.init(folder: "Fixtures/\(profile)", hasManifest: hasManifest)
    }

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
