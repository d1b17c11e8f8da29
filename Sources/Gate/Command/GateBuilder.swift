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
    /// The project's commit after the change; it equals the project's base if the change is in another repository.
    private var head: String { lab.project.head }
    private var configuration: GateConfiguration { applicable.configuration }

    /// Whether evidence must be signed; with `gate --run`, it must be signed if the project has any trusted key.
    private var requiresSignature: Bool {
        request.requiresSignature || (request.isForRun && !applicable.keys.isEmpty)
    }

    /// Finds the evidence, which the caller must close after use.
    func openEvidence() throws -> EvidenceSource {
        try EvidenceSource.open(
            named: request.evidence, in: project.path, branch: change.branch,
            trusting: applicable.keys.union(change.keysOfBase),
            prefersBranch: requiresSignature && !request.isForRun)
    }

    /// Verifies the evidence, and returns a gate that is ready to decide.
    func makeGate(reading source: EvidenceSource) throws -> PromotionGate {
        let trustedHead = try request.trustedHead.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        let trails = try Trails(in: source, trusting: applicable.keys, against: trustedHead)
        let profileMaterials = try materialsByProfile()
        let rows = try RowMaterials(in: project, at: head, profileMaterials: profileMaterials)
        var reader = VerdictReader(
            in: lab, sectionDigestsByCRLFDigest: rows.sectionDigestsByCRLFDigest(of: configuration.map.rows))
        var gate = PromotionGate(
            configuration: configuration,
            verdicts: trails.cases.map { reader.read($0) },
            evidenceProblems: trails.problems,
            undrilledSections: try undrilledSections(),
            requiresSignature: requiresSignature,
            pathsToApprove: change.pathsToApprove,
            areFilesApproved: applicable.areFilesApproved,
            asked: request.asked,
            now: change.now,
            materials: rows.materials(of:),
            profiles: try digestsForChecks(from: profileMaterials))
        gate.changedFiles = makeChangedFilesLookup()
        gate.controls = try makeControlJudge(reading: trails)
        gate.badNight = try makeBadNightJudge()
        return gate
    }

    /// Computes, for each profile, the digests of the inputs of its drills (``Material``) as they are after the change.
    private func materialsByProfile() throws -> [String: [Material: String]] {
        var byProfile: [String: [Material: String]] = [:]
        for profile in try project.profiles(at: head) {
            var materials = try project.materials(at: head, profile: profile)
            let subjects = try project.subjects(at: head, profile: profile)
            materials.merge(subjects) { _, subject in subject }
            let treeIDs = try applicable.clones[profile, default: [:]].mapValues { clone in
                try clone.repository.treeID(at: clone.head)
            }
            materials[.clones] = Material.digestOfClones(treeIDs)
            byProfile[profile] = materials
        }
        return byProfile
    }

    /// Computes the digests that verdicts of `Apply` and of fidelity gates must match, for each profile under `checks`.
    private func digestsForChecks(from materials: [String: [Material: String]]) throws
        -> [String: ProfileDigests]
    {
        var digests: [String: ProfileDigests] = [:]
        for profile in configuration.policy.checks.keys {
            let baseLab = try lab.digest(ofLab: profile, at: lab.changed.base)
            digests[profile] = ProfileDigests(head: materials[profile] ?? [:], base: baseLab)
        }
        return digests
    }

    /// The cases, probes and stores that each profile's manifest defines after the change, by the profile's name.
    private var manifestChecks: [String: ManifestChecks] {
        change.configurationOfHead.profiles.compactMapValues(\.checks)
    }

    private func makeControlJudge(reading trails: Trails) throws -> ControlJudge? {
        guard configuration.policy.emptySectionMustFail else { return nil }
        let (controls, problems) = try trails.controls()
        return ControlJudge(
            controls: controls.map(VerdictReader.verdict), problems: problems, checks: manifestChecks,
            requiresSignature: requiresSignature)
    }

    private func makeBadNightJudge() throws -> BadNightJudge? {
        guard configuration.policy.badNightMustPass else { return nil }
        return try BadNightJudge(of: configuration.map.rows, checks: manifestChecks)
    }

    /// Returns a message for each part of a changed runbook that no drill runs.
    ///
    /// No evidence can show that such a part works. It is either a step above the first heading, or a section for which
    /// the map has neither a drill nor a waiver (a stated exception).
    private func undrilledSections() throws -> [String] {
        guard lab.isProjectChanged else { return [] }
        let runbooks = try changedRunbooks()
        let sortedRunbooks = runbooks.sorted { $0.key < $1.key }.map(\.value)
        let stepsAboveHeadings = sortedRunbooks.flatMap(\.problemsBeforeSections)
        let check = MapCheck(map: configuration.map, runbooks: runbooks, drills: [:], today: Day(Date()))
        return (stepsAboveHeadings + check.uncovered()).map(\.description)
    }

    /// Reads the runbook of each profile whose runbook or manifest has changed.
    ///
    /// The manifest counts because it says which file is the runbook and how to read that file.
    private func changedRunbooks() throws -> [String: Runbook] {
        let changedPaths = Set(change.diff.files.map(\.path))
        var runbooks: [String: Runbook] = [:]
        for profile in try project.profiles(at: head) {
            let files = project.profile(profile, at: head)
            let root = files.path("")
            guard changedPaths.contains(where: { $0.hasPrefix(root) }) else { continue }
            let runbookPath = files.path(try project.runbookSettings(of: profile, at: head).path)
            let manifestPath = "\(files.folder)/\(ProfileMaterials.manifest)"
            guard changedPaths.contains(runbookPath) || changedPaths.contains(manifestPath) else { continue }
            runbooks[profile] = try project.runbook(of: profile, at: head)
        }
        return runbooks
    }

    /// Returns a function that takes a verdict, and lists the files that were edited after that verdict's run.
    ///
    /// The list is incomplete if git no longer has the commit that was drilled.
    private func makeChangedFilesLookup() -> @Sendable (ProvenVerdict) -> [String] {
        let profiles = change.configurationOfHead.profiles
        let projectHistory = History(of: lab.project)
        let cloneHistories = applicable.clones.mapValues { $0.mapValues(History.init) }
        return { verdict in
            let profile = profiles[verdict.profile]
            let projectPaths = projectHistory.pathsChanged(since: verdict.commit)
            var paths = projectPaths.filter { path in profile?.isBound(to: path) == true }
            for (name, treeID) in verdict.clones {
                let clonePaths = cloneHistories[verdict.profile]?[name]?.pathsChanged(since: treeID) ?? []
                paths += clonePaths.map { path in "\(SeededClone.place(of: name))/\(path)" }
            }
            return paths.sorted()
        }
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
