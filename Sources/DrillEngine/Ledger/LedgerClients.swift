import Boundary
import Evidence
package import Foundation
import Judges
import Ledger
package import Machines
import Synchronization

/// Controls `ledger-client`, the program that writes to the stores of a sandbox as their real users would.
///
/// The program records each write in `ledger.jsonl` before it sends the write. That file is saved next to the case's
/// log of events, and both files count time from the same start. So the writes can be judged again later, without a
/// running lab.
package final class LedgerClients: Sendable {
    /// The names of the stores that the clients write to.
    let stores: [String]
    /// The file in which the clients record their writes.
    let journal: URL
    private let namespace: Namespace
    private let process = Mutex<NamespaceProcess?>(nil)

    private let environment: [String: String]
    private let timeout: Duration
    private let plan: LedgerPlan
    private let planName: String
    private let planFile: String
    /// The numbers that the writes get during the first of the two faults in the variant "struck twice".
    ///
    /// Every write has a number. A case normally counts from 1, so it does not reach this range.
    private static let firstRound = 800_001..<900_001

    /// Creates the clients of a case; they record their times as seconds since the start of that case.
    ///
    /// The variant "struck twice" injects the fault twice, and each fault with its recovery is one round. The writes of
    /// the first round are not saved as evidence, and the second round does not read them back.
    convenience init(in sandbox: Sandbox, of evidence: EvidenceCase, stores: Stores, round: CaseLab.Round)
        throws
    {
        let isFirstRound = round == .first
        let journal =
            isFirstRound
            ? URL(filePath: sandbox.log("first-writes")) : evidence.folder.appending(path: CaseFiles.ledger)
        let startOfCase = Monotonic.nanoseconds - UInt64(evidence.journal.elapsed / .nanoseconds(1))
        try self.init(
            in: sandbox, journal: journal, epoch: startOfCase, stores: stores,
            first: isFirstRound ? Self.firstRound.lowerBound : 1,
            earlier: round == .second ? Self.firstRound : nil)
    }

    /// Writes the settings file of `ledger-client` into the sandbox; the program is not started yet.
    ///
    /// - Parameters:
    ///   - epoch: The moment from which the program counts time, in nanoseconds of the monotonic clock.
    ///   - first: The number of the first write.
    ///   - earlier: The numbers of writes that other clients made before in this lab. These writes are not read back.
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
        var plan = LedgerPlan(
            prefix: sandbox.id, epoch: epoch, authority: stores.authority,
            credentials: stores.builtIn.credentials, burst: "/sandbox/\(WriteBurst.file)",
            stores: stores.builtIn.stores)
        plan.clients = stores.clients
        plan.first = first
        plan.earlier = earlier
        planName = "ledger-plan-\(first).json"
        plan.prompt = "/sandbox/\(planName).prompt"
        self.plan = plan
        planFile = "\(sandbox.shared)/\(planName)"
        try SharedPath(planFile).replace(with: plan.encoded())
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
    /// After this call, no case may read its writes back from this lab. It would find writes that its ledger does not
    /// list.
    ///
    /// - Parameter turn: A number that must differ for each call on the same lab. Each turn numbers its writes from
    ///   a different start, because a store may refuse a write whose number it already has.
    static func write(
        to system: any SystemUnderTest, turn: Int = 0, during work: () async throws -> Void = {}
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
    /// A restore from a backup can lose the writes that a store accepted after the fault. This wait makes sure that
    /// such a write is tried before the recovery begins. Otherwise the drill would find that loss only by chance.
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
            // The wait has timed out. That is no error, because a store that is rarely written to must not stop the case.
        }
    }

    /// Waits until stores acknowledge writes again.
    ///
    /// Each store must have acknowledged a write that was sent after `moment`. Its latest answer must also be an
    /// acknowledgement.
    ///
    /// - Parameters:
    ///   - moment: Seconds since the start of the case.
    ///   - chosen: The stores to wait for; nil for all.
    func getThrough(since moment: Double, to chosen: Set<String>? = nil) async throws {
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
    /// The clients get 270 s for this, which is enough for the slowest store, git. One push may take twice the store's
    /// timeout. If it must clone first, it may take four times that timeout, which is 120 s. In the worst case:
    ///
    /// 1. The push in progress fails after 120 s.
    /// 2. The client sends more writes for up to 25 s (`LedgerPlan.lastTries`).
    /// 3. The last of these writes takes another 120 s.
    ///
    /// - Throws: ``DrillEnding`` if the clients had already exited, perhaps in the middle of a write.
    package func end() async throws {
        guard let client = process.withLock({ $0.take() }) else { return }
        if let exit = client.exit {
            throw DrillEnding.unproven("ledger-client exited with \(exit) before the drill stopped it")
        }
        await client.terminate(grace: .seconds(270))
    }

    /// Stops the clients and reads the writes back from a lab that may still be broken.
    ///
    /// - Returns: Whether at least one store could be read.
    func readBackBrokenLab() async -> Bool {
        guard !Task.isCancelled, !OpenSandboxes.areClosing else { return false }
        // The clients get only a fifteenth of the timeout to stop. A working store answers a write within that time.
        await process.withLock { $0.take() }?.terminate(grace: timeout / 15)
        do {
            try shortenReadTimeouts()
            try await readBack()
            let accounts = try LedgerJournal(contentsOf: journal.path).accounts()
            return accounts.contains { account in account.judgement.unread == nil }
        } catch {
            return false
        }
    }

    /// Removes the texts that came from the lab, such as error messages, from the file of recorded writes.
    ///
    /// If the case has restored a backup of production, these texts may contain real data. The test data that the
    /// clients wrote is kept, so that the ledger can be judged again with the same result. Call this only after the
    /// clients have ended.
    func withholdOutput() throws {
        guard let data = FileManager.default.contents(atPath: journal.path) else { return }
        var cleanedJournal = Data()
        var prefix = ""
        for bytes in data.split(separator: UInt8(ascii: "\n")) {
            guard var line = try? JSONDecoder().decode(LedgerLine.self, from: bytes) else { continue }
            // Only some lines name the prefix of the test data. It also applies to the lines after them.
            prefix = line.prefix ?? prefix
            if line.event != .began, line.detail != nil { line.detail = CaseRecord.withheld }
            if let content = line.content {
                let testData = LedgerContent.of(
                    store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
                if content != testData { line.content = CaseRecord.withheld }
            }
            cleanedJournal += try line.encoded()
        }
        try cleanedJournal.write(to: journal)
    }

    /// Shortens the read timeout of each store whose last write failed, because such a store will probably not
    /// answer.
    private func shortenReadTimeouts() throws {
        let stores = try LedgerJournal(contentsOf: journal.path).stores
        var plan = plan
        plan.clients = plan.clients?.map { client in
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

    /// Reads all writes back from every store, and adds the results to the file of recorded writes.
    func readBack() async throws {
        let recordedStores = try LedgerJournal(contentsOf: journal.path).stores.values
        let writeCount = recordedStores.map(\.history.writes.count).reduce(0, +)
        // The limit grows with the writes. Some stores are read one write at a time, at 0.1 s each on a slow host.
        let readTimeout = Duration.seconds(150) + .milliseconds(300 * writeCount)
        let reader = try await startClient("read")
        do {
            try await eventually("every store is read back", within: readTimeout) { () -> Void? in
                reader.exit == nil ? nil : ()
            }
        } catch {
            // The verdict will record a checksum of the file of writes, so the reader must not add to that file later.
            await reader.kill()
            throw error
        }
    }

    /// Starts `ledger-client` in the sandbox; `verb` is "write" or "read".
    private func startClient(_ verb: String) async throws -> NamespaceProcess {
        // Starting the client does not check for cancellation. In a cancelled case, the client could then change the
        // file of writes after the verdict has recorded the file's checksum.
        try Task.checkCancellation()
        return try await namespace.start(
            [LedgerProgram.inside, verb, "--plan", "/sandbox/\(planName)"],
            environment: environment, log: journal.path)
    }

    /// Waits until the recorded writes of each store meet a condition.
    ///
    /// - Parameters:
    ///   - goal: The condition in words for the error message, such as "has acknowledged a write".
    ///   - writer: The process that writes to the stores. If it exits, the case is unproven.
    private func waitUntilEach(
        of stores: [String], _ goal: String, writer: NamespaceProcess?,
        condition: @escaping @Sendable (WriteHistory) -> Bool
    ) async throws {
        let journal = journal
        let description = "each of \(stores.joined(separator: ", ")) \(goal)"
        do {
            try await eventually(description, within: timeout, every: .milliseconds(150)) {
                let ledger = try Self.read(journal, writtenBy: writer)
                let pendingStores = stores.filter { name in
                    !condition(ledger.stores[name]?.history ?? WriteHistory())
                }
                let reasons = pendingStores.map { name in
                    "\(name) (\(ledger.stores[name]?.lastError ?? "no answer yet"))"
                }
                guard pendingStores.isEmpty else {
                    throw NotYet("not yet: \(reasons.joined(separator: ", "))")
                }
            }
        } catch let error as WaitError where error.hopeless || writer?.exit != nil {
            // The case is unproven, because a failure of the client says nothing about the lab.
            throw DrillEnding.unproven("\(error)")
        }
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
    /// Whether the last write has waited for an answer much longer than any acknowledged write took.
    fileprivate func showsHangingWrite(now: () -> Double) -> Bool {
        guard let last = writes.last, last.answered == nil else { return false }
        let acknowledgedWrites = writes.filter { $0.outcome == .acknowledged }
        let slowest = acknowledgedWrites.map { write in write.ended - write.sent }.max() ?? 0
        return now() - last.sent > 2 + 3 * slowest
    }

    /// Whether the answers since the fault show clearly that the store accepts writes, or that it does not.
    ///
    /// The last answered write must have been sent after the fault was confirmed. It must either be acknowledged, or be
    /// at least the second failure since the fault was injected.
    fileprivate func showsEffectOfFault(injected: Double, confirmed: Double) -> Bool {
        let answered = writes.filter { write in write.answered != nil && write.ended >= injected }
        guard let last = answered.last, last.sent >= confirmed else { return false }
        if last.outcome == .acknowledged { return true }
        // One failure is not enough, because that write may have used a connection from before the fault.
        let failureCount = answered.count { $0.outcome != .acknowledged }
        return failureCount > 1
    }

    /// Whether the store has acknowledged a write that was sent after `moment`, and its latest answer is no failure.
    fileprivate func acceptsWrites(since moment: Double) -> Bool {
        let hasNewWrite = writes.contains { write in write.sent >= moment && write.outcome == .acknowledged }
        let lastAnswered = writes.last { $0.answered != nil }
        return hasNewWrite && lastAnswered?.outcome == .acknowledged
    }
}
