import DrillManifest
import Evidence
import Runbooks
import StrictYAML

/// The files that the gate decides by, all from one revision.
package struct GateConfiguration: Sendable {
    /// The path of the rules.
    static let rulesFile = ".gate/rules.yml"
    /// The path of the policy.
    static let policyFile = ".gate/policy.yml"
    /// The folder of the keys that are trusted.
    static let keysFolder = ".gate/keys"
    /// The path of the map.
    static let mapFile = "RECOVERY_MAP.md"
    /// What judges a change in any repository: the gate's own files, and those of the CI that runs it.
    private static let judging = [
        ".gate", mapFile, ".github/workflows", ".github/actions", ".gitea/workflows", ".forgejo/workflows",
        ".gitlab-ci.yml", ".woodpecker", ".woodpecker.yml", ".woodpecker.yaml", ".drone.yml", ".circleci",
        "Jenkinsfile",
    ]

    let rules: Rules
    let policy: Policy
    let map: RecoveryMap
    /// The stand-ins of each profile.
    let standIns: [String: ParityManifest]
    /// The map's profiles.
    let profiles: [String: ProfileOutline]
    /// The same as the other side of the change has them, since a new or deleted file is only on one side.
    var otherSide: [ProfileOutline] = []
    /// The clone that the change is in; nil if it is in the project.
    var clone: ChangedClone?

    /// Those whose verdicts are bound to their whole folder and to the Ansible collection.
    var manifestProfiles: Set<String> { Set(profiles.filter(\.value.materials.coversWholeFolder).keys) }
    /// Those that are in a user's own repository, and not beside the harness.
    var usersProfiles: [String: ProfileMaterials] { profiles.mapValues(\.materials).filter(\.value.isUsers) }

    /// Reads the configuration from the texts of its files.
    ///
    /// - Parameters:
    ///   - paths: the revision's regular files, among which the scripts of probes and faults are looked for.
    ///   - links: the targets of its symbolic links, by their paths.
    ///   - read: returns the text of the file at a path; throws if there is none.
    /// - Throws: ``GateError`` naming the file that cannot be read, and why.
    init(
        among paths: [String] = [], links: [String: String] = [:],
        reading read: @escaping (String) throws(GateError) -> String
    ) throws(GateError) {
        rules = try GateConfiguration.decode(GateConfiguration.rulesFile, read, as: Rules.init)
        policy = try GateConfiguration.decode(GateConfiguration.policyFile, read, as: Policy.init)
        let text = try read(GateConfiguration.mapFile)
        do throws(RunbookError) {
            map = try RecoveryMap(text: text, name: GateConfiguration.mapFile)
        } catch {
            throw GateError("the map cannot be read: \(error.description)")
        }
        var standIns: [String: ParityManifest] = [:]
        var profiles: [String: ProfileOutline] = [:]
        // A profile that `init` has just drafted may have no drill yet.
        let withoutDrills = policy.checks.keys.filter {
            (try? read("drills/\($0)/\(ProfileMaterials.manifest)")) != nil
        }
        for name in Set(map.rows.map(\.profile) + withoutDrills) {
            let profile = ProfileOutline(profile: name, among: paths, links: links) { try? read($0) }
            profiles[name] = profile
            standIns[name] = try GateConfiguration.decode(
                "\(profile.materials.folder)/parity.yml", read, as: ParityManifest.init(forGate:))
        }
        for name in policy.checks.keys.sorted() where profiles[name] == nil {
            throw GateError(
                "\(GateConfiguration.policyFile) has checks for profile \(name), which \(GateConfiguration.mapFile) does not list"
            )
        }
        self.standIns = standIns
        self.profiles = profiles
    }

    /// One line for each of a user's profiles whose policy lets changes of some of these classes pass without `Apply`.
    func unappliedClasses(among classes: Set<ChangeClass>) -> [String] {
        usersProfiles.keys.sorted().compactMap { profile in
            let missing = classes.sorted().filter {
                // What is only planned cannot be applied.
                let checks = policy.checks[profile]?[$0] ?? []
                return $0.canBeApplied && !checks.contains(Verdict.applySuite) && !checks.contains("Plan")
            }
            guard let first = missing.first else { return nil }
            return
                "the gate does not apply changes of class \(missing.map(\.rawValue).joined(separator: ", ")), so it can miss lost data; "
                + "add `Apply` for each in \(Self.policyFile), as in `checks: {\(profile): {\(first): [Apply]}}`"
        }
    }

    /// Whether an edit of a file can outdate a verdict; no rule makes such a file harmless.
    func bindsVerdicts(to path: String) -> Bool {
        clone != nil || (profiles.values + otherSide).contains { $0.isBound(to: path) }
    }

    /// Whether a file takes part in judging changes; a person approves its own changes, whatever the rules say.
    func judgesChanges(_ path: String) -> Bool {
        if let clone { return clone.ownPath(of: path).lies(in: Self.judging) || clone.isNamedByChecks(path) }
        return path.lies(in: Self.judging) || profiles.values.contains { $0.isJudged(by: path) }
    }

    /// The profiles that a file belongs to; empty if it is shared by all, as the harness is.
    func owners(of path: String) -> Set<String> {
        if let clone { return clone.profiles }
        guard usersProfiles.isEmpty else {
            return Set(usersProfiles.filter { path.hasPrefix($0.value.path("")) }.keys)
        }
        let folders = path.split(separator: "/").map(String.init)
        if folders.count > 2, folders[0] == "Fixtures" { return [folders[1]] }
        return folders.first == ProfileMaterials.sharedFolder ? manifestProfiles : []
    }

    private static func decode<File>(
        _ path: String, _ read: (String) throws(GateError) -> String,
        as file: (YAMLNode) throws(YAMLError) -> File
    ) throws(GateError) -> File {
        let text = try read(path)
        do throws(YAMLError) {
            return try file(YAMLNode(parsing: text, file: path))
        } catch {
            throw GateError(error.description)
        }
    }
}
