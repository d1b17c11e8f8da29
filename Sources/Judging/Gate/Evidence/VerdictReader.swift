import Evidence
import Foundation

/// Converts cases of the evidence into ``ProvenVerdict`` values, with the digests of their inputs (``Material``).
///
/// Newer runs record these digests. Runs of drillctl 1.2 or older record only a commit, so their digests are computed
/// from git. That is done only if the commit is in the change's history, because CI may not have other commits.
struct VerdictReader {
    private let lab: LabRepositories
    /// The digests of each profile after the change.
    private let current: [String: [Material: String]]
    private let sectionDigestsByCRLFDigest: [String: String]
    /// The keys of both caches are a commit and a profile.
    private var cachedMaterials: [String: [Material: String]?] = [:]
    private var cachedLabDigests: [String: String?] = [:]

    init(
        in lab: LabRepositories, current: [String: [Material: String]],
        sectionDigestsByCRLFDigest: [String: String]
    ) {
        self.lab = lab
        self.current = current
        self.sectionDigestsByCRLFDigest = sectionDigestsByCRLFDigest
    }

    mutating func read(_ trailCase: TrailCase) -> ProvenVerdict {
        var proven = Self.verdict(of: trailCase)
        let recorded = trailCase.run?.digests
        proven.clones = recorded?.clones ?? [:]
        proven.materials = materials(of: trailCase, readAs: proven)
        if let base = trailCase.verdict.base {
            // Asking git about the base of every old change would take minutes, and such a verdict cannot count.
            let now = current[proven.profile]
            let isOfThisChange = [Material.plays, .clones].allSatisfy { proven.materials?[$0] == now?[$0] }
            let mayMatter =
                isOfThisChange || proven.changeCase.afterDrill != nil || recorded?.builtFrom == nil
            proven.appliedTo =
                (mayMatter ? labDigest(at: base, of: proven.profile) : nil) ?? recorded?.builtFrom
        }
        return proven
    }

    /// Returns nil if the digests are neither recorded nor available from git.
    private mutating func materials(
        of trailCase: TrailCase, readAs proven: ProvenVerdict
    ) -> [Material: String]? {
        let digestsOfRun = trailCase.run?.digests
        let recorded = digestsOfRun?.parts.map(Material.digests(ofParts:))
        // An old run recorded no digests, so they are computed from its commit.
        guard var materials = recorded ?? materialsInGit(at: proven.commit, of: proven.profile) else {
            return nil
        }
        materials[.runbookFiles] = digestsOfRun?.runbookFiles
        materials[.clones] = Material.digestOfClones(proven.clones)
        addDigests(storedWith: trailCase, to: &materials)
        return materials
    }

    private func addDigests(storedWith trailCase: TrailCase, to inputDigests: inout [Material: String]) {
        let record = trailCase.statement
        for input in Material.allCases {
            guard let keyInRecord = input.subject else { continue }
            inputDigests[input] = record.digest(of: keyInRecord)
        }
        // CRLF line endings change a section's digest. Use the digest of the section as git stores it.
        if let section = inputDigests[.section], let digestInGit = sectionDigestsByCRLFDigest[section] {
            inputDigests[.section] = digestInGit
        }
        // If the repository lacks drillctl's sources, the digest of drillctl's version identifies the harness.
        if inputDigests[.harness] == nil { inputDigests[.harness] = record.digest(of: .harness) }
    }

    /// Returns nil if the commit is not in the project's history.
    private mutating func materialsInGit(at commit: String, of profile: String) -> [Material: String]? {
        let key = "\(commit) \(profile)"
        if let cached = cachedMaterials[key] { return cached }
        var materials: [Material: String]?
        if lab.project.reaches(commit) {
            materials = try? lab.project.repository.materials(at: commit, profile: profile)
        }
        cachedMaterials.updateValue(materials, forKey: key)
        return materials
    }

    /// Computes the digest of a profile's lab at a commit; nil if the commit is not in the change's history.
    private mutating func labDigest(at commit: String, of profile: String) -> String? {
        let key = "\(commit) \(profile)"
        if let cached = cachedLabDigests[key] { return cached }
        var digest: String?
        if lab.changed.reaches(commit) { digest = try? lab.digest(ofLab: profile, at: commit) }
        cachedLabDigests.updateValue(digest, forKey: key)
        return digest
    }

    /// Converts a recorded case into a verdict, but leaves ``ProvenVerdict/materials`` nil.
    static func verdict(of trailCase: TrailCase) -> ProvenVerdict {
        let entry = trailCase.entry
        // A case's folder is inside a folder that is named after its run.
        let run = entry.folder.split(separator: "/").first.map(String.init) ?? "?"
        var proven = ProvenVerdict(run: run, profile: entry.profile, drill: entry.drill, case: entry.case)
        copyResult(of: trailCase.verdict, to: &proven)
        copyOrigin(of: trailCase, to: &proven)
        copyLabFacts(of: trailCase, to: &proven)
        return proven
    }

    private static func copyResult(of verdict: Verdict, to proven: inout ProvenVerdict) {
        proven.kind = verdict.kind
        proven.changeCase = ChangeCase(of: verdict)
        proven.warnings = verdict.warnings ?? []
        proven.result = verdict.result
        proven.reason = verdict.reason
        proven.explanation = verdict.explanation
        proven.cause = verdict.cause
        proven.loss = verdict.loss
        proven.hasProductionFacts = verdict.productionFacts != nil
        proven.faultKind = verdict.fault?.kind
        proven.faultConfirmed = verdict.fault?.confirmed ?? false
        proven.change = verdict.change
        // Only a drill needs this, because the report of a change has its own list.
        if verdict.change == nil { proven.declared = verdict.survey?.declaredShare }
        proven.finished = verdict.finished?.date
        proven.seconds = proven.finished?.timeIntervalSince(verdict.started.date)
    }

    private static func copyOrigin(of trailCase: TrailCase, to proven: inout ProvenVerdict) {
        proven.commit = trailCase.statement.digest(of: .commit) ?? "unknown"
        proven.caseDigest = trailCase.statement.digest(of: .drill)
        proven.dirty = trailCase.entry.dirty
        proven.isTrusted = trailCase.isTrusted
        proven.signer = trailCase.signer?.id
    }

    private static func copyLabFacts(of trailCase: TrailCase, to proven: inout ProvenVerdict) {
        let verdict = trailCase.verdict
        proven.provider = verdict.sandbox.provider
        proven.substitutions = verdict.sandbox.substitutions
        proven.reachableHosts = verdict.sandbox.reachableHosts ?? []
        proven.scheduledJobs = verdict.survey?.scheduledJobs
        let observedComponents = trailCase.run?.observed ?? []
        proven.drift = observedComponents.filter { $0.comparison == .drift }.map(\.component)
        proven.isolationProblem = isolationProblem(trailCase.run, verdict)
    }

    private static func isolationProblem(_ run: RunRecord?, _ verdict: Verdict) -> String? {
        guard let run else { return "isolation was not proven: its record is gone" }
        if run.wallLowered || verdict.sandbox.wallLowered == true {
            return "isolation was switched off (DRILL_WALL=lowered)"
        }
        guard !run.boundary.isEmpty else { return "isolation was not proven" }
        guard let failed = run.boundary.first(where: { !$0.ok }) else { return nil }
        return "an isolation check failed: \(failed.check): \(failed.seen)"
    }
}
