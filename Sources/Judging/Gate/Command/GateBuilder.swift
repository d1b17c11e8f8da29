import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Reads from git and from the evidence all the facts that a ``PromotionGate`` needs.
struct GateBuilder {
    let request: Promotion.Request
    let change: ProposedChange
    let applicable: ApplicableConfiguration

    private var lab: LabRepositories { change.lab }
    private var project: Repository { lab.project.repository }
    /// The project's commit after the change.
    ///
    /// If the change is in another repository, such as an app's, the project is unchanged, and this is its base commit.
    private var head: String { lab.project.head }
    private var configuration: GateConfiguration { applicable.configuration }

    /// `--run` and `--approve` require signed evidence as soon as the project has a trusted key.
    private var requiresSignature: Bool {
        request.requiresSignature || (request.isForRun && !applicable.keys.isEmpty)
    }

    /// Finds the evidence; the caller must close it after use.
    ///
    /// If signatures are required, only the evidence branch is normally read, as in CI. `--run` and `--approve` read
    /// the local evidence folders too, because new verdicts may not be on the branch yet.
    func openEvidence() throws -> EvidenceSource {
        try EvidenceSource.open(
            named: request.evidence, in: project.path, branch: change.branch,
            trusting: applicable.keys.union(change.keysOfBase),
            prefersBranch: requiresSignature && !request.isForRun)
    }

    func makeGate(reading source: EvidenceSource) throws -> PromotionGate {
        let evidence = try verify(source)
        let profileMaterials = try materialsByProfile()
        let rowMaterials = try RowMaterials(in: project, at: head, profileMaterials: profileMaterials)
        var gate = PromotionGate(
            configuration: configuration,
            verdicts: readVerdicts(from: evidence, rowMaterials: rowMaterials, current: profileMaterials),
            evidenceProblems: evidence.problems,
            evidenceRepairs: evidence.repairs,
            undrilledSections: try undrilledSections(),
            refusedWorkflows: try refusedWorkflows(),
            requiresSignature: requiresSignature,
            pathsToApprove: change.pathsToApprove,
            areFilesApproved: applicable.areFilesApproved,
            asked: request.asked,
            now: change.now,
            materials: rowMaterials.materials(of:),
            profiles: try digestsForChecks(from: profileMaterials))
        gate.changedFiles = makeChangedFilesLookup()
        gate.sectionCommands = rowMaterials.commands(of:)
        gate.controls = try makeControlJudge(reading: evidence)
        gate.badNight = try makeBadNightJudge()
        gate.profilesWithFacts = Set(manifestChecks.filter(\.value.namesProductionFacts).keys)
        return gate
    }

    private func verify(_ source: EvidenceSource) throws -> Trails {
        let trustedHead = try request.trustedHead.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        return try Trails(in: source, trusting: applicable.keys, against: trustedHead)
    }

    /// Returns the verdicts in the verified evidence, the oldest first.
    private func readVerdicts(
        from evidence: Trails, rowMaterials: RowMaterials, current: [String: [Material: String]]
    ) -> [ProvenVerdict] {
        let sectionDigests = rowMaterials.sectionDigestsByCRLFDigest(of: configuration.map.rows)
        var reader = VerdictReader(in: lab, current: current, sectionDigestsByCRLFDigest: sectionDigests)
        return evidence.cases.map { reader.read($0) }
    }

    private func materialsByProfile() throws -> [String: [Material: String]] {
        var byProfile: [String: [Material: String]] = [:]
        for profile in try project.profiles(at: head) {
            let fromFileList = try project.materials(at: head, profile: profile)
            let fromContents = try project.subjects(at: head, profile: profile)
            // Both may have a digest for drillctl itself. The second wins, as it records drillctl's version.
            var materials = fromFileList.merging(fromContents) { _, replacement in replacement }
            let treeIDs = try applicable.clones[profile, default: [:]].mapValues { clone in
                try clone.repository.treeID(at: clone.head)
            }
            materials[.clones] = Material.digestOfClones(treeIDs)
            byProfile[profile] = materials
        }
        return byProfile
    }

    private func digestsForChecks(from materials: [String: [Material: String]]) throws
        -> [String: ProfileDigests]
    {
        var digests: [String: ProfileDigests] = [:]
        for profile in configuration.profiles.keys {
            let baseLab = try lab.digest(ofLab: profile, at: lab.changed.base)
            digests[profile] = ProfileDigests(head: materials[profile] ?? [:], base: baseLab)
        }
        return digests
    }

    private var manifestChecks: [String: ManifestChecks] {
        change.configurationOfHead.profiles.compactMapValues(\.checks)
    }

    private func makeControlJudge(reading evidence: Trails) throws -> ControlJudge? {
        guard configuration.policy.emptySectionMustFail else { return nil }
        let (controls, problems) = try evidence.controls()
        return ControlJudge(
            controls: controls.map(VerdictReader.verdict), problems: problems, checks: manifestChecks,
            requiresSignature: requiresSignature)
    }

    private func makeBadNightJudge() throws -> BadNightJudge? {
        guard configuration.policy.badNightMustPass else { return nil }
        return try BadNightJudge(of: configuration.map.rows, checks: manifestChecks)
    }

    /// The workflows are read as they are after the change, so that the change which corrects one can be accepted.
    private func refusedWorkflows() throws -> [String] {
        let repository = lab.changed.repository
        let commit = lab.changed.head
        let paths = try repository.regularFiles(at: commit).map(\.path)
        let workflows = Workflows(among: paths, in: repository.path) { try? repository.text($0, at: commit) }
        return workflows.objections(besides: configuration.policy.granted(at: change.now))
    }

    private func undrilledSections() throws -> [String] {
        // Runbooks are in the project, so a change in another repository cannot edit them.
        guard lab.isProjectChanged else { return [] }
        let runbooks = try changedRunbooks()
        let sortedRunbooks = runbooks.sorted { $0.key < $1.key }.map(\.value)
        // A step above the first heading is in no section, so no drill runs it.
        let stepsAboveHeadings = sortedRunbooks.flatMap(\.problemsBeforeSections)
        let mapCheck = MapCheck(map: configuration.map, runbooks: runbooks, drills: [:], today: Day(Date()))
        let sectionsWithoutDrill = mapCheck.uncovered()
        return (stepsAboveHeadings + sectionsWithoutDrill).map(\.description)
    }

    /// A changed manifest counts too, because it says which file is the runbook and how to read that file.
    private func changedRunbooks() throws -> [String: Runbook] {
        let changedPaths = Set(change.diff.files.map(\.path))
        var runbooks: [String: Runbook] = [:]
        for profile in try project.profiles(at: head) {
            let files = project.profile(profile, at: head)
            let rootFolder = files.path("")
            let hasChangedFile = changedPaths.contains { $0.hasPrefix(rootFolder) }
            guard hasChangedFile else { continue }
            let runbookPath = files.path(try project.runbookSettings(of: profile, at: head).path)
            let manifestPath = "\(files.folder)/\(ProfileMaterials.manifest)"
            guard changedPaths.contains(runbookPath) || changedPaths.contains(manifestPath) else { continue }
            runbooks[profile] = try project.runbook(of: profile, at: head)
        }
        return runbooks
    }

    /// Returns a function that lists the files whose edits have made a verdict outdated.
    ///
    /// The list is incomplete if the verdict's commit no longer exists in git, for example after a rebase.
    private func makeChangedFilesLookup() -> @Sendable (ProvenVerdict) -> [String] {
        let profiles = change.configurationOfHead.profiles
        let projectHistory = History(of: lab.project)
        let cloneHistoriesByProfile = applicable.clones.mapValues { clones in clones.mapValues(History.init) }
        return { verdict in
            let profile = profiles[verdict.profile]
            let editedInProject = projectHistory.pathsChanged(since: verdict.commit)
            let relevantInProject = editedInProject.filter { path in profile?.isBound(to: path) == true }
            let cloneHistories = cloneHistoriesByProfile[verdict.profile] ?? [:]
            let editedInClones = Self.pathsChanged(inClones: cloneHistories, since: verdict)
            return (relevantInProject + editedInClones).sorted()
        }
    }

    /// Returns paths such as `clones/webapp/values.yaml`; `histories` has the clones' names as its keys.
    private static func pathsChanged(inClones histories: [String: History], since verdict: ProvenVerdict)
        -> [String]
    {
        var paths: [String] = []
        for (name, drilledTree) in verdict.clones {
            guard let history = histories[name] else { continue }
            paths += history.pathsChanged(since: drilledTree).map { "\(SeededClone.place(of: name))/\($0)" }
        }
        return paths
    }
}

/// Compares earlier states of a repository with its head.
private struct History: Sendable {
    private let git: Git
    private let head: String

    init(of member: LabRepositories.Member) {
        git = Git(in: member.repository.path)
        head = member.head
    }

    /// Lists the paths that differ between a commit or tree and the head; empty if git cannot compare them.
    func pathsChanged(since id: String) -> [String] {
        (try? git.entries(["diff-tree", "-r", "-z", "--name-only", "--end-of-options", id, head, "--"])) ?? []
    }
}
