import Evidence
import Foundation

/// The trails of all worktrees and machines, checked offline and read as one.
struct Trails {
    /// One checked chain.
    private struct Trail {
        var cases: [TrailCase] = []
        var problems: [String] = []

        /// Checks the chain of a store; it has no cases if there is none yet.
        init(_ store: EvidenceStore, trusting keys: Set<PublicKey>, against head: ChainHead?)
            throws(GateError)
        {
            do {
                let trail = try EvidenceTrail(verifying: store.root, against: head, trusting: keys)
                cases = trail.cases
                problems = trail.problems.map(\.description)
            } catch let error as EvidenceError where error.code == .noTrail {
                if head != nil { problems = [Trails.noEvidence] }
            } catch {
                throw GateError("the evidence cannot be read: \(error)")
            }
        }
    }

    private static let noEvidence = "there is a trusted head, but no evidence"

    private let source: EvidenceSource
    private let keys: Set<PublicKey>
    private var trails: [(store: EvidenceStore, cases: [TrailCase])] = []
    /// What is wrong with any of them.
    private(set) var problems: [String] = []

    /// Checks the trails, of which one must continue `head`.
    init(in source: EvidenceSource, trusting keys: Set<PublicKey>, against head: ChainHead?) throws(GateError)
    {
        self.source = source
        self.keys = keys
        let stores = source.folders + source.copies
        let compared = head.flatMap { head in
            stores.first { $0.entryHashes.contains(head.hash) } ?? stores.first
        }
        if head != nil, stores.isEmpty { problems = [Self.noEvidence] }
        for store in stores {
            let trail = try Trail(store, trusting: keys, against: store.root == compared?.root ? head : nil)
            trails.append((store, trail.cases))
            problems += trail.problems.map { source.place(of: store) + $0 }
        }
    }

    /// The cases of drills and checks, the oldest first.
    var cases: [TrailCase] { Self.merged(trails.map(\.cases)).filter { $0.entry.shelf == .verdicts } }

    /// The cases with an empty section, the oldest first, and what is wrong with their chains.
    ///
    /// A trail's newest run has noted the head of its controls, so none from before it can be removed unnoticed. The
    /// branch cannot be repaired, so after such a loss there, only later controls count.
    func controls() throws(GateError) -> (cases: [TrailCase], problems: [String]) {
        var chains = [[TrailCase]]()
        var problems = [String]()
        var losses = [Timestamp]()
        for (store, cases) in trails {
            let run = cases.last { keys.isEmpty || $0.isTrusted }?.run
            let trail = try Trail(store.mutations, trusting: keys, against: run?.mutationsHead)
            if trail.problems.isEmpty {
                chains.append(trail.cases)
            } else if source.isCopy(store), let run {
                losses.append(run.started)
            } else {
                problems += trail.problems.map { source.place(of: store) + $0 }
            }
        }
        let empty = Self.merged(chains).filter { one in
            one.verdict.mutation == Verdict.emptySection && losses.allSatisfy { $0 < one.verdict.started }
        }
        return (empty, problems)
    }

    /// The cases of several chains, each once: in its chain's order, and between chains by the clock.
    ///
    /// Chains share their first cases if an evidence folder was copied, or restored from a backup.
    private static func merged(_ chains: [[TrailCase]]) -> [TrailCase] {
        var all: [(order: (Timestamp, Int, String), one: TrailCase)] = []
        for chain in chains {
            // A clock that was set back must not reorder a chain.
            var earliest = Timestamp(Date.distantFuture)
            for (index, one) in chain.enumerated().reversed() {
                earliest = min(earliest, one.verdict.started)
                all.append(((earliest, index, one.entry.folder), one))
            }
        }
        func name(_ one: TrailCase) -> String { "\(one.entry.folder) \(one.signer?.id ?? "")" }
        let ended = Set(all.map(\.one).filter { !$0.isCutOff }.map(name))
        var seen: Set<String> = []
        return all.sorted { $0.order < $1.order }.map(\.one).filter {
            !($0.isCutOff && ended.contains(name($0)))
                && seen.insert("\(name($0)) \($0.verdict.result)").inserted
        }
    }
}

extension EvidenceSource {
    fileprivate func isCopy(_ store: EvidenceStore) -> Bool { copies.contains { $0.root == store.root } }

    /// What a message about a store begins with; nothing for the usual folder.
    fileprivate func place(of store: EvidenceStore) -> String {
        guard store.root != folders.first?.root else { return "" }
        return isCopy(store) ? "branch \(EvidenceBranch.name): " : "\(store.root.path): "
    }
}
