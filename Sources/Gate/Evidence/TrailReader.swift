import Evidence
import Foundation

/// Reads the gate's verdicts from a trail of evidence, and checks the trail offline.
struct TrailReader {
    private let repository: Repository
    private let store: EvidenceStore
    private let keys: Set<PublicKey>
    private let cases: [TrailCase]
    /// What is wrong with the trail.
    let problems: [String]

    /// Checks the trail of a store; it has no verdicts if there is none yet.
    init(
        _ store: EvidenceStore, of repository: Repository, trusting keys: Set<PublicKey>,
        against head: ChainHead?
    ) throws(GateError) {
        (self.repository, self.store, self.keys) = (repository, store, keys)
        let trail: EvidenceTrail
        do {
            trail = try EvidenceTrail(verifying: store.root, against: head, trusting: keys)
        } catch let error as EvidenceError where error.code == .noTrail {
            (cases, problems) = ([], head == nil ? [] : ["there is a trusted head, and no evidence"])
            return
        } catch {
            throw GateError("the evidence cannot be read: \(error)")
        }
        (cases, problems) = (trail.cases, trail.problems.map(\.description))
    }

    /// The verdicts with an empty section in the trail of the mutations, in its order, and what is wrong with it.
    ///
    /// The newest run has noted that trail's head, so nothing that was there before it can be removed unnoticed.
    func controls() throws(GateError) -> (verdicts: [ProvenVerdict], problems: [String]) {
        let head = cases.last { keys.isEmpty || $0.isTrusted }?.run?.mutationsHead
        let mutations = try TrailReader(store.mutations, of: repository, trusting: keys, against: head)
        let empty = mutations.cases.filter { $0.verdict.mutation == Verdict.emptySection }
        return (empty.map(verdict), mutations.problems)
    }

    /// The verdicts of drills and checks, in the trail's order.
    ///
    /// - Parameter before: What the changed repository gives a profile's lab at a commit; nil if it has no such commit.
    func verdicts(before: (_ commit: String, _ profile: String) -> String?) -> [ProvenVerdict] {
        var materials: [String: [Material: String]?] = [:]
        // The commits and profiles whose harness was an installed one, and not part of the repository.
        var installed: Set<String> = []
        var bases: [String: String] = [:]
        var verdicts: [ProvenVerdict] = []
        for one in cases where one.entry.shelf == .verdicts {
            var proven = verdict(of: one)
            let key = "\(proven.commit) \(proven.profile)"
            if materials[key] == nil {
                materials[key] = try? repository.materials(
                    at: repository.commit(proven.commit), profile: proven.profile)
                if let commit = try? repository.commit(proven.commit),
                    repository.profile(proven.profile, at: commit).isUsers
                {
                    installed.insert(key)
                }
            }
            if var known = materials[key] ?? nil {
                for material in Material.allCases {
                    if let subject = material.subject { known[material] = one.statement.digest(of: subject) }
                }
                known[.runbookFiles] = one.run?.digests.runbookFiles
                known[.clones] = Material.ofClones(one.run?.digests.clones ?? [:])
                if installed.contains(key) { known[.harness] = one.statement.digest(of: .harness) }
                proven.materials = known
            }
            if let base = one.verdict.base {
                let key = "\(base) \(proven.profile)"
                if bases[key] == nil { bases[key] = before(base, proven.profile) }
                proven.appliedTo = bases[key]
            }
            verdicts.append(proven)
        }
        return verdicts
    }

    private func verdict(of one: TrailCase) -> ProvenVerdict {
        let verdict = one.verdict
        let run = one.entry.folder.split(separator: "/").first.map(String.init) ?? "?"
        var proven = ProvenVerdict(
            run: run, profile: one.entry.profile, drill: one.entry.drill, case: one.entry.case)
        proven.kind = verdict.kind
        proven.result = verdict.result
        proven.reason = verdict.reason
        proven.faultKind = verdict.fault?.kind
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
        return run.boundary.first { !$0.ok }.map { "isolation did not hold: \($0.check): \($0.seen)" }
    }
}
