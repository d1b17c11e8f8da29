import Boundary
package import DrillLab
import Evidence
package import Foundation
import Judges
import Ledger
package import Machines
import Provisioning
import Synchronization

/// Controls `ledger-client`, the program that writes to the stores of a sandbox as their real users would.
///
/// The program records each write in `ledger.jsonl` before it sends the write. That file is saved next to the case's
/// log of events, and both files count time from the same start. So the writes can be judged again later, without a
/// running lab.
package final class LedgerClients: Sendable {
    package let stores: [String]
    package let journal: URL
    private let namespace: Namespace
    private let process = Mutex<NamespaceProcess?>(nil)

    private let environment: [String: String]
    private let timeout: Duration
    private let plan: LedgerPlan
    private let planName: String
    private let planFile: String
    /// The write numbers reserved for the first round of a two-round case, such as "struck twice".
    ///
    /// A case's other writes count up from 1, and never get this high.
    private static let firstRound = 800_001..<900_001

    /// Creates the clients of a case, which record each time as seconds since the start of the case.
    ///
    /// The writes of a first round are not saved as evidence, and are not read back.
    convenience init(in sandbox: Sandbox, of evidence: EvidenceCase, stores: Stores, round: CaseContext.Round)
        throws
    {
        let evidenceFile = evidence.folder.appending(path: CaseFiles.ledger)
        let startOfCase = Monotonic.nanoseconds - UInt64(evidence.journal.elapsed / .nanoseconds(1))
        switch round {
        case .only:
            try self.init(in: sandbox, journal: evidenceFile, epoch: startOfCase, stores: stores)
        case .first:
            let scratchFile = URL(filePath: sandbox.log("first-writes"))
            try self.init(
                in: sandbox, journal: scratchFile, epoch: startOfCase, stores: stores,
                first: Self.firstRound.lowerBound)
        case .second:
            try self.init(
                in: sandbox, journal: evidenceFile, epoch: startOfCase, stores: stores,
                earlier: Self.firstRound)
        }
    }

    /// Writes the plan, which is the settings file of `ledger-client`, into the sandbox; the program is not started yet.
    ///
    /// - Parameters:
    ///   - journal: The file in which the program will record its writes.
    ///   - epoch: The moment from which the program counts time, in nanoseconds of the monotonic clock.
    ///   - first: The number of the first write. The writes to each store are numbered in their order.
    ///   - earlier: The numbers of the writes from an earlier round. These are not read back.
    package init(
        in sandbox: Sandbox, journal: URL, epoch: UInt64, stores: Stores, first: Int = 1,
        earlier: Range<Int>? = nil
    ) throws {
        try LedgerProgram.need()
        self.stores = stores.names
        self.journal = journal
        namespace = sandbox.namespace
        environment = stores.environment
        timeout = stores.timeout
        planName = "ledger-plan-\(first).json"
        planFile = "\(sandbox.shared)/\(planName)"

        var plan = Self.basicPlan(named: planName, for: stores, in: sandbox, epoch: epoch)
        plan.first = first
        plan.earlier = earlier
        self.plan = plan
        try SharedPath(planFile).replace(with: plan.encoded())
    }

    /// The drill creates the file `burst` to ask for writes at full speed, and the file `prompt` to ask for one write now.
    private static func basicPlan(named name: String, for stores: Stores, in sandbox: Sandbox, epoch: UInt64)
        -> LedgerPlan
    {
        var plan = LedgerPlan(
            prefix: sandbox.id, epoch: epoch, authority: stores.authority,
            burst: "/sandbox/\(WriteBurst.file)", clients: stores.clients)
        plan.prompt = "/sandbox/\(name).prompt"
        return plan
    }

    /// Begins to write, and waits until every store has acknowledged a write.
    package func begin() async throws {
        // Without stores, no program is started. The file is still created, because later phases read it.
        guard !stores.isEmpty else { return try Data().write(to: journal) }
        let client = try await startClient("write")
        process.withLock { $0 = client }
        try await waitUntilEach(of: stores, "has acknowledged a write", writer: client) { history in
            !history.acknowledged.isEmpty
        }
    }

    /// Writes to every store while `work` runs, without recording the writes in the ledger of any case.
    ///
    /// In a case, call this only after its own writes have been read back. A later reading would find these extra
    /// writes in the stores, although the ledger has no record of them.
    ///
    /// - Parameter turn: Pass 0, 1, 2 and so on for repeated calls on the same lab. Each write has a number, and a
    ///   store may refuse a number that it already has. So each turn gets its own 4,000 numbers.
    static func write(
        to system: any RunningLab, turn: Int = 0, during work: () async throws -> Void = {}
    ) async throws {
        let journal = URL(filePath: system.sandbox.log("further-writes-\(turn)"))
        let firstNumber = firstRound.upperBound + 4_000 * turn
        let clients = try LedgerClients(
            in: system.sandbox, journal: journal, epoch: Monotonic.nanoseconds, stores: system.stores,
            first: firstNumber)
        do {
            try await clients.begin()
            try await work()
            try await clients.end()
        } catch {
            await clients.abandon()
            throw error
        }
    }

    /// Makes the clients write at once to each store that has had no write since `moment`.
    func prompt(since moment: Double) throws {
        try SharedPath("\(planFile).prompt").replace(with: Array("\(moment)".utf8))
    }

    /// Waits until each store has accepted a write after the fault, or has shown that it cannot accept one.
    ///
    /// A runbook that restores a backup may destroy the writes made after the fault. The drill can only detect that if
    /// at least one write was made after the fault.
    ///
    /// - Parameters:
    ///   - injected: The time at which the fault was injected, in seconds since the start of the case.
    ///   - confirmed: The time at which the fault was confirmed. The wait is for a write that was sent later.
    ///   - now: Returns the current time on the same clock.
    func tryEveryStore(
        broken injected: Double, since confirmed: Double, now: @escaping @Sendable () -> Double
    ) async throws {
        do {
            let writer = process.withLock(\.self)
            try await waitUntilEach(of: stores, "has been tried", writer: writer) { history in
                history.showsHangingWrite(now: now)
                    || history.showsEffectOfFault(injected: injected, confirmed: confirmed)
            }
        } catch is WaitError {
            // A store whose client writes rarely may have had no write yet, and the case goes on anyway.
        }
    }

    /// Waits until each store has acknowledged a write that was sent after `moment`, and its latest answer is no failure.
    ///
    /// - Parameters:
    ///   - moment: Seconds since the start of the case.
    ///   - chosen: The stores to wait for; nil for all.
    package func awaitAcknowledgedWrites(since moment: Double, to chosen: Set<String>? = nil) async throws {
        try prompt(since: moment)
        var awaited = stores
        if let chosen { awaited = stores.filter(chosen.contains) }
        let writer = process.withLock(\.self)
        try await waitUntilEach(of: awaited, "acknowledges again", writer: writer) { history in
            history.acceptsWrites(since: moment)
        }
    }

    /// Ends the writing, and lets the clients finish the writes in progress.
    ///
    /// - Throws: ``DrillEnding`` if the clients had already exited, perhaps in the middle of a write.
    package func end() async throws {
        guard let client = process.withLock({ $0.take() }) else { return }
        if let exit = client.exit {
            throw DrillEnding.unproven("ledger-client exited with \(exit) before the drill stopped it")
        }
        await client.terminate(grace: Self.timeToFinishWrites)
    }

    /// How long the clients may take to finish their writes after they are told to stop.
    ///
    /// The slowest store is git, where a clone and a push together time out after 120 s. The worst case takes 265 s:
    ///
    /// 1. The push in progress fails after 120 s.
    /// 2. The client sends more writes for up to 25 s (`LedgerPlan.lastTries`).
    /// 3. The last of these writes takes another 120 s.
    private static let timeToFinishWrites = Duration.seconds(270)

    /// Stops the clients and reads the writes back from a lab that may still be broken.
    ///
    /// - Returns: Whether at least one store could be read.
    func readBackBrokenLab() async -> Bool {
        guard !Task.isCancelled, !OpenSandboxes.areClosing else { return false }
        // Wait only a small part of the usual timeout for the last writes. A working store answers quickly, and there
        // is no need to wait for a broken one.
        let shortWait = timeout / 15
        let writer = process.withLock { $0.take() }
        await writer?.terminate(grace: shortWait)
        do {
            try shortenReadTimeouts()
            try await readBack()
            let accounts = try LedgerJournal(contentsOf: journal.path).accounts()
            let storesThatWereRead = accounts.filter { account in account.judgement.unread == nil }
            return !storesThatWereRead.isEmpty
        } catch {
            return false
        }
    }

    /// A store whose last write has failed will probably not answer, so it gets less time.
    private func shortenReadTimeouts() throws {
        let stores = try LedgerJournal(contentsOf: journal.path).stores
        var plan = plan
        plan.clients = plan.clients.map { client in
            var client = client
            let lastWrite = stores[client.name]?.history.writes.last
            if lastWrite?.outcome != .acknowledged { client.readTimeout /= 5 }
            return client
        }
        try SharedPath(planFile).replace(with: plan.encoded())
    }

    /// Kills the clients at once, for a case whose writes will not be read back.
    ///
    /// Unlike ``end()``, it does not wait while they try again to reach a store that is down.
    func abandon() async {
        await process.withLock { $0.take() }?.kill()
    }

    func readBack() async throws {
        let recordedStores = try LedgerJournal(contentsOf: journal.path).stores.values
        let writeCount = recordedStores.map(\.history.writes.count).reduce(0, +)
        // Allow 0.3 s for each write. On a slow host, reading one back can take 0.1 s.
        let readTimeout = Duration.seconds(150) + .milliseconds(300 * writeCount)
        let reader = try await startClient("read")
        do {
            try await eventually("every store is read back", within: readTimeout) { () -> Void? in
                let isStillReading = reader.exit == nil
                return isStillReading ? nil : ()
            }
        } catch {
            // The verdict will record a checksum of the file of writes, so the reader must not add to that file later.
            await reader.kill()
            throw error
        }
    }

    private func startClient(_ verb: String) async throws -> NamespaceProcess {
        // A cancelled case must not start a client. It could change the file of writes after the verdict has recorded the
        // file's checksum.
        try Task.checkCancellation()
        return try await namespace.start(
            [LedgerProgram.inside, verb, "--plan", "/sandbox/\(planName)"],
            environment: environment, log: journal.path)
    }

    /// Waits until the recorded writes of each store meet a condition, which `goal` describes for the error message.
    private func waitUntilEach(
        of stores: [String], _ goal: String, writer: NamespaceProcess?,
        condition: @escaping @Sendable (WriteHistory) -> Bool
    ) async throws {
        let journal = journal
        let description = "each of \(stores.joined(separator: ", ")) \(goal)"
        do {
            try await eventually(description, within: timeout, every: .milliseconds(150)) {
                let ledger = try Self.read(journal, writtenBy: writer)
                try Self.require(condition, ofEach: stores, in: ledger)
            }
        } catch let error as WaitError {
            // A failure of the client says nothing about the lab, so the case is unproven and not failed.
            let clientHasFailed = error.hopeless || writer?.exit != nil
            if clientHasFailed { throw DrillEnding.unproven("\(error)") }
            throw error
        }
    }

    private static func require(
        _ condition: (WriteHistory) -> Bool, ofEach stores: [String], in ledger: LedgerJournal
    ) throws {
        var pendingStores: [String] = []
        for name in stores {
            let store = ledger.stores[name]
            if condition(store?.history ?? WriteHistory()) { continue }
            pendingStores.append("\(name) (\(store?.lastError ?? "no answer yet"))")
        }
        guard pendingStores.isEmpty else { throw NotYet("not yet: \(pendingStores.joined(separator: ", "))") }
    }

    /// Reads the file of recorded writes while the clients still add to it.
    ///
    /// - Throws: `Hopeless` if a line is invalid or the writer has exited, because more waiting would not help.
    private static func read(_ journal: URL, writtenBy writer: NamespaceProcess?) throws -> LedgerJournal {
        let ledger: LedgerJournal
        do {
            ledger = try LedgerJournal(contentsOf: journal.path)
        } catch let error as LedgerError where error.line != nil {
            throw Hopeless("\(error)")
        }
        if let exit = writer?.exit {
            throw Hopeless("ledger-client exited with \(exit): \(ledger.notes.last ?? "no message")")
        }
        return ledger
    }
}

extension WriteHistory {
    /// Whether the last write has waited unusually long for its answer.
    fileprivate func showsHangingWrite(now: () -> Double) -> Bool {
        guard let last = writes.last, last.answered == nil else { return false }
        let acknowledgedWrites = writes.filter { $0.outcome == .acknowledged }
        let slowest = acknowledgedWrites.map { write in write.ended - write.sent }.max() ?? 0
        let longestNormalWait = 2 + 3 * slowest
        return now() - last.sent > longestNormalWait
    }

    /// Whether the recorded writes already show that the store still works after the fault, or that it is broken.
    ///
    /// A write that was sent before `confirmed` may have arrived before the fault took effect, so it shows nothing.
    fileprivate func showsEffectOfFault(injected: Double, confirmed: Double) -> Bool {
        let answeredSinceFault = writes.filter { write in write.answered != nil && write.ended >= injected }
        guard let latest = answeredSinceFault.last, latest.sent >= confirmed else { return false }
        if latest.outcome == .acknowledged { return true }
        // One failure is not enough, because that write may have used a connection from before the fault.
        let failureCount = answeredSinceFault.count { $0.outcome != .acknowledged }
        return failureCount >= 2
    }

    fileprivate func acceptsWrites(since moment: Double) -> Bool {
        let hasNewWrite = writes.contains { write in write.sent >= moment && write.outcome == .acknowledged }
        let lastAnswered = writes.last { $0.answered != nil }
        return hasNewWrite && lastAnswered?.outcome == .acknowledged
    }
}
