import Evidence
import Foundation

/// Converts cases of the evidence into ``ProvenVerdict`` values, with the digests of their inputs (``Material``).
///
/// Newer runs record these digests. Runs of drillctl 1.2 or older record only a commit, so their digests are computed
/// from git. That is done only if the commit is in the change's history, because CI may not have other commits.
struct VerdictReader {
    private let lab: LabRepositories
    /// Maps the digest of a section with CRLF line endings to the digest of the section as git stores it.
    private let sectionDigestsByCRLFDigest: [String: String]
    /// The cached results of ``materialsInGit(at:of:)``, by commit and profile.
    private var cachedMaterials: [String: [Material: String]?] = [:]
    /// The cached results of ``labDigest(at:of:)``, by commit and profile.
    private var cachedLabDigests: [String: String?] = [:]

    init(in lab: LabRepositories, sectionDigestsByCRLFDigest: [String: String]) {
        self.lab = lab
        self.sectionDigestsByCRLFDigest = sectionDigestsByCRLFDigest
    }

    /// Converts a recorded case into a verdict, including the digests of the inputs that its run used.
    mutating func read(_ trailCase: TrailCase) -> ProvenVerdict {
        var proven = Self.verdict(of: trailCase)
        let recorded = trailCase.run?.digests
        proven.clones = recorded?.clones ?? [:]
        proven.materials = materials(of: trailCase, readAs: proven)
        if let base = trailCase.verdict.base {
            // CI may not have the base's commit. Then the digest that the run has recorded is used.
            proven.appliedTo = labDigest(at: base, of: proven.profile) ?? recorded?.builtFrom
        }
        return proven
    }

    /// Collects the digests of the inputs that a case's run used; nil if they are neither recorded nor available from git.
    private mutating func materials(of trailCase: TrailCase, readAs proven: ProvenVerdict) -> [Material:
        String]?
    {
        let recorded = trailCase.run?.digests
        let recordedParts = recorded?.parts.map(Material.digests(ofParts:))
        guard var materials = recordedParts ?? materialsInGit(at: proven.commit, of: proven.profile) else {
            return nil
        }
        for material in Material.allCases {
            if let subject = material.subject {
                materials[material] = trailCase.statement.digest(of: subject)
            }
        }
        // A section that was checked out with CRLF line endings counts as the section that git stores.
        materials[.section] = materials[.section].map { sectionDigestsByCRLFDigest[$0] ?? $0 }
        materials[.runbookFiles] = recorded?.runbookFiles
        materials[.clones] = Material.digestOfClones(proven.clones)
        // A user's repository does not contain drillctl's sources, so git gives no digest for them. The digest that the
        // verdict records for the installed program is used instead.
        if materials[.harness] == nil { materials[.harness] = trailCase.statement.digest(of: .harness) }
        return materials
    }

    /// Computes the digests that an old run did not record, from its commit; nil if that is not in the project's history.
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
        let verdict = trailCase.verdict
        let run = trailCase.entry.folder.split(separator: "/").first.map(String.init) ?? "?"
        var proven = ProvenVerdict(
            run: run, profile: trailCase.entry.profile, drill: trailCase.entry.drill,
            case: trailCase.entry.case)
        proven.kind = verdict.kind
        proven.changeCase = ChangeCase(of: verdict)
        proven.warnings = verdict.warnings ?? []
        proven.result = verdict.result
        proven.reason = verdict.reason
        proven.cause = verdict.cause
        proven.faultKind = verdict.fault?.kind
        proven.declared = verdict.change == nil ? verdict.survey?.declaredShare : nil
        proven.change = verdict.change
        proven.scheduledJobs = verdict.survey?.scheduledJobs
        proven.provider = verdict.sandbox.provider
        proven.faultConfirmed = verdict.fault?.confirmed ?? false
        proven.commit = trailCase.statement.digest(of: .commit) ?? "unknown"
        proven.caseDigest = trailCase.statement.digest(of: .drill)
        proven.dirty = trailCase.entry.dirty
        proven.isTrusted = trailCase.isTrusted
        proven.signer = trailCase.signer?.id
        proven.substitutions = verdict.sandbox.substitutions
        proven.reachableHosts = verdict.sandbox.reachableHosts ?? []
        proven.finished = verdict.finished?.date
        proven.seconds = proven.finished?.timeIntervalSince(verdict.started.date)
        proven.drift = trailCase.run?.observed.filter { $0.comparison == .drift }.map(\.component) ?? []
        proven.isolationProblem = Self.isolationProblem(trailCase.run, verdict)
        return proven
    }

    /// Explains why a run's isolation is not proven; nil if all its isolation checks passed.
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
