import Evidence
import Foundation

/// The verified evidence of all worktrees and machines, merged into one list of cases.
struct Trails {
    private struct Trail {
        var cases: [TrailCase] = []
        var problems: [String] = []
        var repairs: [String] = []

        /// Verifies the chain of records in an evidence folder; a folder without a chain gives no cases.
        init(_ store: EvidenceStore, trusting keys: Set<PublicKey>, against head: ChainHead?)
            throws(GateError)
        {
            do {
                let trail = try EvidenceTrail(verifying: store.root, against: head, trusting: keys)
                cases = trail.cases
                // After one missing line, every later line is a problem too.
                problems = trail.problems.prefix(10).map(\.description)
                repairs = trail.repairs
            } catch let error as EvidenceError where error.code == .noTrail {
                // An empty folder is normal. But if a record was here earlier, the evidence has been lost.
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
    private(set) var problems: [String] = []
    /// The ways to go on with the damaged folders of this machine.
    private(set) var repairs: [String] = []

    /// Verifies each evidence folder of a source.
    ///
    /// - Parameter head: A saved hash of the newest record, from `drillctl head`. One of the folders must have that record.
    init(in source: EvidenceSource, trusting keys: Set<PublicKey>, against head: ChainHead?) throws(GateError)
    {
        self.source = source
        self.keys = keys
        let stores = source.folders + source.copies
        if head != nil, stores.isEmpty { problems = [Self.noEvidence] }
        let storeWithHead = head.flatMap { Self.store(toVerifyAgainst: $0, among: stores) }
        for store in stores {
            let mustHaveHead = store.root == storeWithHead?.root
            let trail = try Trail(store, trusting: keys, against: mustHaveHead ? head : nil)
            trails.append((store, trail.cases))
            problems += trail.problems.map { source.messagePrefix(for: store) + $0 }
            if !source.isCopy(store) { repairs += trail.repairs }
        }
    }

    /// If no folder contains `head`, the first is returned, so that verifying it reports the missing record.
    private static func store(toVerifyAgainst head: ChainHead, among stores: [EvidenceStore])
        -> EvidenceStore?
    {
        stores.first { $0.entryHashes.contains(head.hash) } ?? stores.first
    }

    /// The cases of drills and checks, the oldest first.
    var cases: [TrailCase] { Self.merged(trails.map(\.cases)).filter { $0.entry.shelf == .verdicts } }

    /// Returns the controls, the oldest first, and any errors in their records.
    func controls() throws(GateError) -> (cases: [TrailCase], problems: [String]) {
        var controlsOfEachFolder: [[TrailCase]] = []
        var problems: [String] = []
        var cutoffTimes: [Timestamp] = []
        for (folder, cases) in trails {
            let controlsFolder = folder.mutations
            let newestRun = newestTrustedRun(among: cases)
            // Each run of drills saves the hash of the newest record in the controls' folder. Verify that this record
            // still exists, so that nobody can delete it unnoticed.
            let expectedRecord = newestRun?.mutationsHead
            let verified = try Trail(controlsFolder, trusting: keys, against: expectedRecord)
            let isFromGitHistory = source.isCopy(folder)
            if verified.problems.isEmpty {
                controlsOfEachFolder.append(verified.cases)
            } else if isFromGitHistory, let newestRun {
                // Records of controls are corrupt or missing in a git commit. Nobody can repair a commit, so an error
                // would block the gate forever. But a lost record may have contradicted another control. So instead
                // of reporting an error, accept only the controls that started after this commit's newest run.
                cutoffTimes.append(newestRun.started)
            } else {
                problems += verified.problems.map { source.messagePrefix(for: folder) + $0 }
            }
        }
        return (Self.controls(in: controlsOfEachFolder, startedAfter: cutoffTimes.max()), problems)
    }

    /// If the project has no trusted keys, unsigned cases count too.
    private func newestTrustedRun(among cases: [TrailCase]) -> RunRecord? {
        cases.last { keys.isEmpty || $0.isTrusted }?.run
    }

    /// Returns all controls if `cutoff` is nil.
    private static func controls(in chains: [[TrailCase]], startedAfter cutoff: Timestamp?) -> [TrailCase] {
        let controls = merged(chains).filter { $0.verdict.mutation == Verdict.emptySection }
        guard let cutoff else { return controls }
        return controls.filter { cutoff < $0.verdict.started }
    }

    /// Two folders begin with the same cases if one is a copy of the other, or was restored from a backup of it.
    private static func merged(_ chains: [[TrailCase]]) -> [TrailCase] {
        withoutDuplicates(sortedByTime(chains))
    }

    /// Sorts the cases of all evidence folders by their start time, but keeps the recorded order within each folder.
    private static func sortedByTime(_ chains: [[TrailCase]]) -> [TrailCase] {
        var entries: [(sortKey: (time: Timestamp, position: Int, folder: String), trailCase: TrailCase)] = []
        for chain in chains {
            let times = orderedStartTimes(of: chain)
            for (position, trailCase) in chain.enumerated() {
                let sortKey = (time: times[position], position: position, folder: trailCase.entry.folder)
                entries.append((sortKey, trailCase))
            }
        }
        return entries.sorted { $0.sortKey < $1.sortKey }.map(\.trailCase)
    }

    /// Returns the start times of one folder's cases, lowered where necessary so that they never go backwards.
    ///
    /// They can go backwards if the clock was set back. For example, the times 1, 5, 3, 4 become 1, 3, 3, 4.
    private static func orderedStartTimes(of cases: [TrailCase]) -> [Timestamp] {
        var times = cases.map(\.verdict.started)
        var earliest = Timestamp(Date.distantFuture)
        for index in times.indices.reversed() {
            earliest = min(earliest, times[index])
            times[index] = earliest
        }
        return times
    }

    /// If a folder was copied while a case was running, the copy shows that case as interrupted.
    ///
    /// The original shows it as finished, and only the finished case is kept.
    private static func withoutDuplicates(_ cases: [TrailCase]) -> [TrailCase] {
        let finishedIDs = Set(cases.filter { !$0.isCutOff }.map(identity))
        var seen: Set<String> = []
        var kept: [TrailCase] = []
        for trailCase in cases {
            let id = identity(of: trailCase)
            let isEarlyCopyOfFinishedCase = trailCase.isCutOff && finishedIDs.contains(id)
            if isEarlyCopyOfFinishedCase { continue }
            let isFirstWithThisResult = seen.insert("\(id) \(trailCase.verdict.result)").inserted
            if isFirstWithThisResult { kept.append(trailCase) }
        }
        return kept
    }

    /// Returns a text that is the same for all copies of one recorded case: the case's own subfolder, and its signer.
    private static func identity(of trailCase: TrailCase) -> String {
        "\(trailCase.entry.folder) \(trailCase.signer?.id ?? "")"
    }
}

extension EvidenceSource {
    fileprivate func isCopy(_ store: EvidenceStore) -> Bool { copies.contains { $0.root == store.root } }

    /// Returns the start of an error message, which names the evidence folder; empty for the main folder.
    fileprivate func messagePrefix(for store: EvidenceStore) -> String {
        guard store.root != folders.first?.root else { return "" }
        return isCopy(store) ? "branch \(EvidenceBranch.name): " : "\(store.root.path): "
    }
}
