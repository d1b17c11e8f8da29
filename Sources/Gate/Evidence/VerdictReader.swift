import Evidence
import Foundation

/// Finds out what each verdict was made with.
///
/// A run records that itself. One of version 1.2 or older names only commits, which count if CI has them too.
struct VerdictReader {
    private let lab: LabRepositories
    /// The digests of sections as git stores them, by those that they have in a checkout with CRLF.
    private let storedSections: [String: String]
    /// What has been looked up, by commit and profile.
    private var parts: [String: [Material: String]?] = [:]
    private var bases: [String: String?] = [:]

    init(in lab: LabRepositories, storedSections: [String: String]) {
        self.lab = lab
        self.storedSections = storedSections
    }

    mutating func read(_ one: TrailCase) -> ProvenVerdict {
        var proven = Self.verdict(of: one)
        let digests = one.run?.digests
        proven.clones = digests?.clones ?? [:]
        if var known = digests?.parts.map(Material.ofParts) ?? parts(at: proven.commit, of: proven.profile) {
            for material in Material.allCases {
                if let subject = material.subject { known[material] = one.statement.digest(of: subject) }
            }
            known[.section] = known[.section].map { storedSections[$0] ?? $0 }
            known[.runbookFiles] = digests?.runbookFiles
            known[.clones] = Material.ofClones(proven.clones)
            // In a user's repository, the harness is an installed one.
            if known[.harness] == nil { known[.harness] = one.statement.digest(of: .harness) }
            proven.materials = known
        }
        if let commit = one.verdict.base {
            proven.appliedTo = base(at: commit, of: proven.profile) ?? digests?.builtFrom
        }
        return proven
    }

    private mutating func parts(at commit: String, of profile: String) -> [Material: String]? {
        if let known = parts["\(commit) \(profile)"] { return known }
        let found =
            lab.project.reaches(commit)
            ? try? lab.project.repository.materials(at: commit, profile: profile) : nil
        parts["\(commit) \(profile)"] = .some(found)
        return found
    }

    private mutating func base(at commit: String, of profile: String) -> String? {
        if let known = bases["\(commit) \(profile)"] { return known }
        let found = lab.changed.reaches(commit) ? try? lab.digest(ofLab: profile, at: commit) : nil
        bases["\(commit) \(profile)"] = .some(found)
        return found
    }

    /// A case's verdict without its materials.
    static func verdict(of one: TrailCase) -> ProvenVerdict {
        let verdict = one.verdict
        let run = one.entry.folder.split(separator: "/").first.map(String.init) ?? "?"
        var proven = ProvenVerdict(
            run: run, profile: one.entry.profile, drill: one.entry.drill, case: one.entry.case)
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
        proven.commit = one.statement.digest(of: .commit) ?? "unknown"
        proven.caseDigest = one.statement.digest(of: .drill)
        proven.dirty = one.entry.dirty
        proven.isTrusted = one.isTrusted
        proven.signer = one.signer?.id
        proven.substitutions = verdict.sandbox.substitutions
        proven.reachableHosts = verdict.sandbox.reachableHosts ?? []
        proven.finished = verdict.finished?.date
        proven.seconds = proven.finished?.timeIntervalSince(verdict.started.date)
        proven.drift = one.run?.observed.filter { $0.comparison == .drift }.map(\.component) ?? []
        proven.isolationProblem = Self.isolationProblem(one.run, verdict)
        return proven
    }

    private static func isolationProblem(_ run: RunRecord?, _ verdict: Verdict) -> String? {
        guard let run else { return "isolation was not proven: its record is gone" }
        if run.wallLowered || verdict.sandbox.wallLowered == true {
            return "isolation was switched off (DRILL_WALL=lowered)"
        }
        guard !run.boundary.isEmpty else { return "isolation was not proven" }
        return run.boundary.first { !$0.ok }.map { "an isolation check failed: \($0.check): \($0.seen)" }
    }
}
