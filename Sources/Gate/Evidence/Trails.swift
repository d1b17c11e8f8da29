import Evidence
import Foundation

/// The verified evidence of all worktrees and machines, merged into one list of cases.
struct Trails {
    /// The result of verifying one chain of evidence.
    private struct Trail {
        var cases: [TrailCase] = []
        var problems: [String] = []

        /// Verifies the chain of a store; a store without a chain gives no cases.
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
    /// The errors from verifying all trails.
    private(set) var problems: [String] = []

    /// Verifies all trails of a source.
    ///
    /// - Parameter head: A trusted chain head, which one of the trails must contain.
    init(in source: EvidenceSource, trusting keys: Set<PublicKey>, against head: ChainHead?) throws(GateError)
    {
        self.source = source
        self.keys = keys
        let stores = source.folders + source.copies
        var storeWithHead: EvidenceStore?
        if let head {
            // If no store contains the head, the first store is compared with it and reports the error.
            storeWithHead = stores.first { $0.entryHashes.contains(head.hash) } ?? stores.first
        }
        if head != nil, stores.isEmpty { problems = [Self.noEvidence] }
        for store in stores {
            let expectedHead = store.root == storeWithHead?.root ? head : nil
            let trail = try Trail(store, trusting: keys, against: expectedHead)
            trails.append((store, trail.cases))
            problems += trail.problems.map { source.messagePrefix(for: store) + $0 }
        }
    }

    /// The cases of drills and checks, the oldest first.
    var cases: [TrailCase] { Self.merged(trails.map(\.cases)).filter { $0.entry.shelf == .verdicts } }

    /// Returns the controls (cases with an empty section), the oldest first, and the errors from verifying them.
    ///
    /// Each run records the head of the controls' chain, so removing an earlier control is detected. Damage in a
    /// local folder is an error. Damage on the evidence branch cannot be repaired, so it is not an error, but all
    /// controls from before that run stop counting.
    func controls() throws(GateError) -> (cases: [TrailCase], problems: [String]) {
        var chains: [[TrailCase]] = []
        var problems: [String] = []
        var damageTimes: [Timestamp] = []
        for (store, cases) in trails {
            let newestRun = cases.last { keys.isEmpty || $0.isTrusted }?.run
            let trail = try Trail(store.mutations, trusting: keys, against: newestRun?.mutationsHead)
            if trail.problems.isEmpty {
                chains.append(trail.cases)
            } else if source.isCopy(store), let newestRun {
                damageTimes.append(newestRun.started)
            } else {
                problems += trail.problems.map { source.messagePrefix(for: store) + $0 }
            }
        }
        var controls = Self.merged(chains).filter { $0.verdict.mutation == Verdict.emptySection }
        if let lastDamage = damageTimes.max() {
            controls = controls.filter { lastDamage < $0.verdict.started }
        }
        return (controls, problems)
    }

    /// Merges the cases of several chains into one list without duplicates, the oldest first.
    ///
    /// Chains share their first cases if an evidence folder was copied, or restored from a backup.
    private static func merged(_ chains: [[TrailCase]]) -> [TrailCase] {
        withoutDuplicates(sortedByTime(chains))
    }

    /// Sorts the cases of all chains by their start, but keeps the order within each chain.
    private static func sortedByTime(_ chains: [[TrailCase]]) -> [TrailCase] {
        var entries: [(sortKey: (Timestamp, Int, String), trailCase: TrailCase)] = []
        for chain in chains {
            // The clock may have been set back, so a case is never dated later than the cases that follow it.
            var time = Timestamp(Date.distantFuture)
            for (index, trailCase) in chain.enumerated().reversed() {
                time = min(time, trailCase.verdict.started)
                entries.append((sortKey: (time, index, trailCase.entry.folder), trailCase: trailCase))
            }
        }
        return entries.sorted { $0.sortKey < $1.sortKey }.map(\.trailCase)
    }

    /// Removes repeated cases, and interrupted cases whose finished version is also in the list.
    private static func withoutDuplicates(_ cases: [TrailCase]) -> [TrailCase] {
        func identity(of trailCase: TrailCase) -> String {
            "\(trailCase.entry.folder) \(trailCase.signer?.id ?? "")"
        }
        let finished = Set(cases.filter { !$0.isCutOff }.map(identity))
        var seen: Set<String> = []
        return cases.filter { trailCase in
            let id = identity(of: trailCase)
            if trailCase.isCutOff, finished.contains(id) { return false }
            return seen.insert("\(id) \(trailCase.verdict.result)").inserted
        }
    }
}

extension EvidenceSource {
    fileprivate func isCopy(_ store: EvidenceStore) -> Bool { copies.contains { $0.root == store.root } }

    /// Returns the prefix that names a store in a message; empty for the main evidence folder.
    fileprivate func messagePrefix(for store: EvidenceStore) -> String {
        guard store.root != folders.first?.root else { return "" }
        return isCopy(store) ? "branch \(EvidenceBranch.name): " : "\(store.root.path): "
    }
}
