import Boundary
import Evidence
package import Foundation
import Judges
import Ledger
package import Machines
import Synchronization

/// The clients of one case: a program inside the sandbox's namespace that writes to the stores as their users do.
///
/// It journals each write before it sends it, into `ledger.jsonl` beside the case's own journal and on the same
/// clock, so that what was acknowledged can be judged again later, without machines.
package final class LedgerClients: Sendable {
    /// The stores that are written to.
    let stores: [String]
    /// The journal of the writes.
    let journal: URL
    private let namespace: Namespace
    private let process = Mutex<NamespaceProcess?>(nil)

    private let environment: [String: String]
    private let timeout: Duration
    private let plan: LedgerPlan
    private let planName: String
    private let planFile: String
    /// The numbers of the writes around the first fault of a case that is struck twice.
    private static let firstRound = 800_001..<900_001

    /// Clients of a case; they count time as its own journal does.
    ///
    /// The writes of a first round are in no evidence, and the second round does not read them back.
    convenience init(in sandbox: Sandbox, of evidence: EvidenceCase, stores: Stores, round: CaseLab.Round)
        throws
    {
        try self.init(
            in: sandbox,
            journal: round == .first
                ? URL(filePath: sandbox.log("first-writes"))
                : evidence.folder.appending(path: CaseFiles.ledger),
            epoch: Monotonic.nanoseconds - UInt64(evidence.journal.elapsed / .nanoseconds(1)), stores: stores,
            first: round == .first ? Self.firstRound.lowerBound : 1,
            earlier: round == .second ? Self.firstRound : nil)
    }

    /// Writes the program's plan into the sandbox; nothing is started yet.
    ///
    /// - Parameters:
    ///   - epoch: The moment from which times are counted, on the clock that the program reads.
    ///   - first: The number of the first write.
    ///   - earlier: The numbers of writes that are not read back.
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
        guard !stores.isEmpty else { return try Data().write(to: journal) }
        let client = try await client("write")
        process.withLock { $0 = client }
        try await everyStore(stores, "has acknowledged a write", client) { !$0.acknowledged.isEmpty }
    }

    /// Has each store take writes that are in no case's ledger, so nothing may be read back after them.
    ///
    /// - Parameter turn: Each call for one lab needs another number, since a store may refuse a write twice.
    static func write(
        to system: any SystemUnderTest, turn: Int = 0, during work: () async throws -> Void = {}
    ) async throws {
        let clients = try LedgerClients(
            in: system.sandbox, journal: URL(filePath: system.sandbox.log("further-writes-\(turn)")),
            epoch: Monotonic.nanoseconds, stores: system.stores, first: firstRound.upperBound + 4_000 * turn)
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

    /// Waits until each store has taken a write that was sent after the fault was confirmed, or has shown that it cannot.
    ///
    /// Otherwise chance would decide whether there is a write for a restore to discard.
    func tryEveryStore(
        broken injected: Double, since confirmed: Double, now: @escaping @Sendable () -> Double
    ) async throws {
        do {
            try await everyStore(stores, "has been tried", process.withLock(\.self)) { history in
                let acknowledged = history.writes.filter { write in write.outcome == .acknowledged }
                let slowest = acknowledged.map { write in write.ended - write.sent }.max()
                // A write that takes far longer than all earlier writes shows that the store hangs.
                if let open = history.writes.last, open.answered == nil,
                    now() - open.sent > 2 + 3 * (slowest ?? 0)
                {
                    return true
                }
                let answered = history.writes.filter { $0.answered != nil && $0.ended >= injected }
                guard let last = answered.last, last.sent >= confirmed else { return false }
                // One write may fail only because its connection is from before the fault.
                return last.outcome == .acknowledged || answered.count { $0.outcome != .acknowledged } > 1
            }
        } catch is WaitError {
            // A store that is written to so seldom must not hold the recovery up.
        }
    }

    /// Waits until stores acknowledge writes again.
    ///
    /// Each must have acknowledged a write that was sent after `moment`, and the last write that it answered.
    ///
    /// - Parameters:
    ///   - moment: Seconds since the start of the case.
    ///   - chosen: The stores to wait for; nil for all.
    func getThrough(since moment: Double, to chosen: Set<String>? = nil) async throws {
        try prompt(since: moment)
        let asked = chosen.map { chosen in stores.filter(chosen.contains) }
        try await everyStore(asked ?? stores, "acknowledges again", process.withLock(\.self)) { history in
            history.writes.contains { $0.sent >= moment && $0.outcome == .acknowledged }
                && history.writes.last { $0.answered != nil }?.outcome == .acknowledged
        }
    }

    /// Ends the writing, and lets the clients finish the writes in progress.
    ///
    /// A git push may take two times the store's timeout, or four times (120 s) if it clones first. One such push may be
    /// in progress, and another may begin just before the end of the plan's `lastTries`.
    ///
    /// - Throws: ``DrillEnding`` if the clients had ended before, perhaps in the middle of a write.
    package func end() async throws {
        guard let client = process.withLock({ $0.take() }) else { return }
        if let exit = client.exit {
            throw DrillEnding.unproven("ledger-client exited with \(exit) before the drill stopped it")
        }
        await client.terminate(grace: .seconds(270))
    }

    /// Stops the clients in a lab that may still be broken, and reads back; returns whether any store could be read.
    func readBackBrokenLab() async -> Bool {
        guard !Task.isCancelled, !OpenSandboxes.areClosing else { return false }
        // Long enough for a store that works to answer the write in progress.
        await process.withLock { $0.take() }?.terminate(grace: timeout / 15)
        do {
            try shortenReadings()
            try await readBack()
            return try LedgerJournal(contentsOf: journal.path).accounts().contains {
                $0.judgement.unread == nil
            }
        } catch {
            return false
        }
    }

    /// Removes the lab's output from the journal after the clients have ended, because it may quote a real backup.
    ///
    /// What the clients wrote themselves stays, so that the ledger can be judged again with the same result.
    func withholdOutput() throws {
        guard let data = FileManager.default.contents(atPath: journal.path) else { return }
        var kept = Data()
        var prefix = ""
        for bytes in data.split(separator: UInt8(ascii: "\n")) {
            guard var line = try? JSONDecoder().decode(LedgerLine.self, from: bytes) else { continue }
            prefix = line.prefix ?? prefix
            if line.event != .began, line.detail != nil { line.detail = CaseRecord.withheld }
            line.content = line.content.map { content in
                let written = LedgerContent.of(
                    store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
                return content == written ? content : CaseRecord.withheld
            }
            kept += try line.encoded()
        }
        try kept.write(to: journal)
    }

    /// Gives a store that takes no writes little time to be read, since it will hardly answer.
    private func shortenReadings() throws {
        let stores = try LedgerJournal(contentsOf: journal.path).stores
        var plan = plan
        plan.clients = plan.clients?.map { client in
            var client = client
            if stores[client.name]?.history.writes.last?.outcome != .acknowledged { client.readTimeout /= 5 }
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

    /// Reads everything back from every store into the journal.
    func readBack() async throws {
        let written = try LedgerJournal(contentsOf: journal.path).stores.values
            .reduce(0) { $0 + $1.history.writes.count }
        let reader = try await client("read")
        do {
            // Some stores can only be read one write at a time, which takes 0.1 s each on a slow host.
            try await eventually(
                "every store is read back", within: .seconds(150) + .milliseconds(300 * written)
            ) {
                reader.exit.map { _ in () }
            }
        } catch {
            // The evidence chain gets the journal's digest with the verdict: nothing may be written to the file after
            // that.
            await reader.kill()
            throw error
        }
    }

    private func client(_ verb: String) async throws -> NamespaceProcess {
        // A cancelled task would still start the client, which might write to the journal after its digest was taken.
        try Task.checkCancellation()
        return try await namespace.start(
            [LedgerProgram.inside, verb, "--plan", "/sandbox/\(planName)"],
            environment: environment, log: journal.path)
    }

    private func everyStore(
        _ stores: [String], _ what: String, _ client: NamespaceProcess?,
        _ isSo: @escaping @Sendable (WriteHistory) -> Bool
    ) async throws {
        let journal = journal
        do {
            try await eventually(
                "each of \(stores.joined(separator: ", ")) \(what)", within: timeout,
                every: .milliseconds(150)
            ) {
                let found: LedgerJournal
                do {
                    found = try LedgerJournal(contentsOf: journal.path)
                } catch let error as LedgerError where error.line != nil {
                    throw Hopeless("\(error)")
                }
                if let exit = client?.exit {
                    throw Hopeless("ledger-client exited with \(exit): \(found.notes.last ?? "no message")")
                }
                let waiting = stores.filter { !isSo(found.stores[$0]?.history ?? WriteHistory()) }
                let words = waiting.map { "\($0) (\(found.stores[$0]?.lastError ?? "no answer yet"))" }
                guard waiting.isEmpty else { throw NotYet("not yet: \(words.joined(separator: ", "))") }
            }
        } catch let error as WaitError where error.hopeless || client?.exit != nil {
            // The client failed, which says nothing about the lab.
            throw DrillEnding.unproven("\(error)")
        }
    }
}
