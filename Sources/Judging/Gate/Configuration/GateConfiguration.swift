import DrillManifest
import Evidence
import Runbooks
import StrictYAML

/// The rules, the policy, the map and the profiles of one revision, which together control the gate.
package struct GateConfiguration: Sendable {
    static let rulesFile = ".gate/rules.yml"
    static let policyFile = ".gate/policy.yml"
    static let keysFolder = ".gate/keys"
    static let mapFile = "RECOVERY_MAP.md"
    /// The paths of the gate's own files and of CI definitions; a person must approve any change to them.
    private static let gateAndCIPaths = [
        ".gate", mapFile, ".github/workflows", ".github/actions", ".gitea/workflows", ".forgejo/workflows",
        ".gitlab-ci.yml", ".woodpecker", ".woodpecker.yml", ".woodpecker.yaml", ".drone.yml", ".circleci",
        "Jenkinsfile",
    ]

    let rules: Rules
    let policy: Policy
    let map: RecoveryMap
    /// The stand-ins of each profile.
    let standIns: [String: ParityManifest]
    /// The profiles that the map or the policy names.
    let profiles: [String: ProfileOutline]
    /// The profiles of the other commit that the gate compares.
    ///
    /// If this configuration is from before the change, these are the profiles after the change, and vice versa. The
    /// gate needs both: only the new profiles list an added file, and only the old ones list a deleted file.
    var profilesOfOtherRevision: [ProfileOutline] = []
    /// The repository with the change, if that is a separate one that the lab copies, such as an app's repository.
    ///
    /// It is nil if the change is in the repository that has the profiles.
    var clone: ChangedClone?

    /// The profiles that are in a user's repository, rather than in the repository of drillctl itself.
    var usersProfiles: [String: ProfileMaterials] { profiles.mapValues(\.materials).filter(\.value.isUsers) }

    /// Reads the configuration from the texts of its files.
    ///
    /// - Parameters:
    ///   - paths: the revision's regular files, which include the scripts of probes and faults.
    ///   - links: the targets of the revision's symbolic links, by their paths.
    ///   - read: returns the text of the file at a path; throws if there is none.
    /// - Throws: ``GateError`` naming the file that cannot be read, and why.
    init(
        among paths: [String] = [], links: [String: String] = [:],
        reading read: @escaping (String) throws(GateError) -> String
    ) throws(GateError) {
        rules = try GateConfiguration.decode(GateConfiguration.rulesFile, read, as: Rules.init)
        policy = try GateConfiguration.decode(GateConfiguration.policyFile, read, as: Policy.init)
        map = try GateConfiguration.parseMap(read(GateConfiguration.mapFile))
        var standIns: [String: ParityManifest] = [:]
        var profiles: [String: ProfileOutline] = [:]
        for name in GateConfiguration.profileNames(in: map, and: policy, reading: read) {
            let profile = ProfileOutline(profile: name, among: paths, links: links) { try? read($0) }
            profiles[name] = profile
            standIns[name] = try GateConfiguration.decode(
                "\(profile.materials.folder)/parity.yml", read, as: ParityManifest.init(forGate:))
        }
        self.standIns = standIns
        self.profiles = profiles
        try requireKnownProfilesInPolicy()
    }

    private static func profileNames(
        in map: RecoveryMap, and policy: Policy, reading read: (String) throws(GateError) -> String
    ) -> Set<String> {
        // The map lacks a profile that has no drill yet. So also take the policy's profiles that have a manifest.
        let policyProfiles = policy.checks.keys.filter { name in
            let manifest = try? read("drills/\(name)/\(ProfileMaterials.manifest)")
            return manifest != nil
        }
        return Set(map.rows.map(\.profile) + policyProfiles)
    }

    private func requireKnownProfilesInPolicy() throws(GateError) {
        for name in policy.checks.keys.sorted() where profiles[name] == nil {
            throw GateError(
                "\(Self.policyFile) has checks for profile \(name), which \(Self.mapFile) does not list")
        }
    }

    func components(of profile: String) -> [ParityManifest.Component] { standIns[profile]?.components ?? [] }

    /// The checks that a change needs beside its drills; `Apply`, unless the policy has a list for the class.
    func checks(of profile: String, for changeClass: ChangeClass) -> [String] {
        if let listed = policy.checks[profile]?[changeClass] { return listed }
        let hasManifest = profiles[profile]?.checks != nil
        return changeClass.canBeApplied && hasManifest ? [Verdict.applySuite] : []
    }

    /// Returns at most one hint for each of the user's profiles, and none for a built-in profile.
    func unappliedClasses(among classes: Set<ChangeClass>) -> [String] {
        usersProfiles.keys.sorted().compactMap { profile in
            let missing = classes.sorted().filter { changeClass in lacksApply(changeClass, in: profile) }
            guard let example = missing.first else { return nil }
            let names = missing.map(\.rawValue).joined(separator: ", ")
            return "the gate does not apply changes of class \(names), so it can miss lost data; "
                + "add `Apply` for each in \(Self.policyFile), as in `checks: {\(profile): {\(example): [Apply]}}`"
        }
    }

    private func lacksApply(_ changeClass: ChangeClass, in profile: String) -> Bool {
        let checks = checks(of: profile, for: changeClass)
        // The check `Plan` is for changes that no lab can apply, such as DNS at a provider. It takes the place of `Apply`.
        return changeClass.canBeApplied && !checks.contains(Verdict.applySuite) && !checks.contains("Plan")
    }

    /// Whether editing a file can make a verdict outdated.
    ///
    /// If so, `harmless: true` in `.gate/rules.yml` has no effect on the file.
    func bindsVerdicts(to path: String) -> Bool {
        let isChangeInOtherRepository = clone != nil
        if isChangeInOtherRepository { return true }
        return (profiles.values + profilesOfOtherRevision).contains { $0.isBound(to: path) }
    }

    /// The classes of a file that each profile which is bound to it builds into an image; nil for any other file.
    func classesAsSourceOfImage(of path: String) -> [ChangeClass]? {
        let bound = (profiles.values + profilesOfOtherRevision).filter { $0.isBound(to: path) }
        let classes = bound.compactMap { $0.classAsSourceOfImage(of: path) }
        return clone == nil && !bound.isEmpty && classes.count == bound.count ? classes : nil
    }

    /// Whether a file decides how changes are tested, so that a person must approve any edit of the file.
    ///
    /// Examples are the gate's rules, a CI workflow and a probe's script.
    func judgesChanges(_ path: String) -> Bool {
        let pathInRepository = clone?.pathInClone(of: path) ?? path
        if pathInRepository.lies(in: Self.gateAndCIPaths) { return true }
        if let clone { return clone.isNamedByChecks(path) }
        return profiles.values.contains { profile in profile.isJudged(by: path) }
    }

    /// Returns the profiles that a file belongs to; empty for a file that all profiles share, such as drillctl's sources.
    func owners(of path: String) -> Set<String> {
        if let clone { return clone.profiles }
        let isDrillctlRepository = usersProfiles.isEmpty
        if isDrillctlRepository { return builtInOwners(of: path) }
        let owners = usersProfiles.filter { _, profile in
            let rootFolder = profile.path("")
            return path.hasPrefix(rootFolder)
        }
        return Set(owners.keys)
    }

    /// Returns the built-in profiles that a file in the repository of drillctl itself belongs to.
    private func builtInOwners(of path: String) -> Set<String> {
        let parts = path.split(separator: "/").map(String.init)
        if parts.count > 2, parts[0] == "Fixtures" { return [parts[1]] }
        return parts.first == ProfileMaterials.sharedFolder ? Set(profiles.keys) : []
    }

    private static func parseMap(_ text: String) throws(GateError) -> RecoveryMap {
        do throws(RunbookError) {
            return try RecoveryMap(text: text, name: mapFile)
        } catch {
            throw GateError("the map cannot be read: \(error.description)")
        }
    }

    private static func decode<File>(
        _ path: String, _ read: (String) throws(GateError) -> String,
        as convert: (YAMLNode) throws(YAMLError) -> File
    ) throws(GateError) -> File {
        let text = try read(path)
        do throws(YAMLError) {
            return try convert(YAMLNode(parsing: text, file: path))
        } catch {
            throw GateError(error.description)
        }
    }
}
