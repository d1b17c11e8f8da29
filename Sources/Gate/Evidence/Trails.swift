import Evidence
import Foundation

/// The verified evidence of all worktrees and machines, merged into one list of cases.
struct Trails {
    /// The cases in one chain, which is the hash-linked list of an evidence folder's records, and the errors found in it.
    private struct Trail {
        var cases: [TrailCase] = []
        var problems: [String] = []

        /// Verifies the chain of records in an evidence folder; a folder without a chain gives no cases.
        init(_ store: EvidenceStore, trusting keys: Set<PublicKey>, against head: ChainHead?)
            throws(GateError)
        {
            do {
                let trail = try EvidenceTrail(verifying: store.root, against: head, trusting: keys)
                cases = trail.cases
                problems = trail.problems.map(\.description)
            } catch let error as EvidenceError where error.code == .noTrail {
                // A folder without evidence is normal, unless a saved head shows that there was evidence.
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
    /// The errors from verifying all evidence folders.
    private(set) var problems: [String] = []

    /// Verifies each evidence folder of a source.
    ///
    /// - Parameter head: A saved hash of the newest record, from `drillctl head`. One of the folders must have that record.
    init(in source: EvidenceSource, trusting keys: Set<PublicKey>, against head: ChainHead?) throws(GateError)
    {
        self.source = source
        self.keys = keys
        let stores = source.folders + source.copies
        var storeWithHead: EvidenceStore?
        if let head {
            // Only one folder needs to have the saved record. If none has it, the first folder is verified against it
            // all the same, which produces the error message.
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
    /// Each run of drills records the hash of the newest control. So verification fails if someone removes an earlier
    /// control. In a local folder, such a failure is returned as an error. A commit on the evidence branch cannot be
    /// repaired, so a failure there is not an error. Instead, only the controls that started after that commit's newest
    /// run count.
    func controls() throws(GateError) -> (cases: [TrailCase], problems: [String]) {
        var chains: [[TrailCase]] = []
        var problems: [String] = []
        var damageTimes: [Timestamp] = []
        for (store, cases) in trails {
            // If the project has keys, only a signed run can be believed about which controls existed.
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

    /// Merges the cases of several evidence folders into one list without duplicates, the oldest first.
    ///
    /// Two folders begin with the same cases if one is a copy of the other, or was restored from a backup of it.
    private static func merged(_ chains: [[TrailCase]]) -> [TrailCase] {
        withoutDuplicates(sortedByTime(chains))
    }

    /// Sorts the cases of all evidence folders by their start time, but keeps the recorded order within each folder.
    private static func sortedByTime(_ chains: [[TrailCase]]) -> [TrailCase] {
        var entries: [(sortKey: (Timestamp, Int, String), trailCase: TrailCase)] = []
        for chain in chains {
            // If the clock was set back, a later case can have an earlier start time. To keep the recorded order, each case
            // is sorted by the earliest start time among itself and the cases after it.
            var sortTime = Timestamp(Date.distantFuture)
            for (index, trailCase) in chain.enumerated().reversed() {
                sortTime = min(sortTime, trailCase.verdict.started)
                entries.append((sortKey: (sortTime, index, trailCase.entry.folder), trailCase: trailCase))
            }
        }
        return entries.sorted { $0.sortKey < $1.sortKey }.map(\.trailCase)
    }

    /// Removes the cases that appear twice because an evidence folder was copied.
    ///
    /// A copy that was made while a case ran shows that case as interrupted. It is dropped if the finished case is there
    /// too.
    private static func withoutDuplicates(_ cases: [TrailCase]) -> [TrailCase] {
        func identity(of trailCase: TrailCase) -> String {
            "\(trailCase.entry.folder) \(trailCase.signer?.id ?? "")"
        }
        let finishedIDs = Set(cases.filter { !$0.isCutOff }.map(identity))
        var keptKeys: Set<String> = []
        return cases.filter { trailCase in
            let id = identity(of: trailCase)
            if trailCase.isCutOff, finishedIDs.contains(id) { return false }
            return keptKeys.insert("\(id) \(trailCase.verdict.result)").inserted
        }
    }
}

extension EvidenceSource {
    fileprivate func isCopy(_ store: EvidenceStore) -> Bool { copies.contains { $0.root == store.root } }

    /// Returns the text that says in a message which evidence folder is meant; empty for the main folder.
    fileprivate func messagePrefix(for store: EvidenceStore) -> String {
        guard store.root != folders.first?.root else { return "" }
        return isCopy(store) ? "branch \(EvidenceBranch.name): " : "\(store.root.path): "
    }
}
