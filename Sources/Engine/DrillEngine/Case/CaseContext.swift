import Basics
package import DrillLab
import DrillManifest
package import Evidence
package import Judges
import Machines
import Operator
import Provisioning

/// Everything that the phases work with: the lab, the clients that write to it, and the evidence.
package struct CaseContext: Sendable {
    /// Which round of a case is running; most cases have only one.
    ///
    /// Some cases begin with an extra fault and recovery, which only prepares the lab. That is the first round. The
    /// second round is the one that gets the verdict: it injects the fault again, or it applies a change.
    package enum Round { case only, first, second }

    package var system: any RunningLab
    let label: CaseLabel
    @Indirect package private(set) var draft: VerdictDraft
    package let evidence: EvidenceCase
    package let backupOutput: BackupOutput
    @Indirect package private(set) var newRecord: CaseRecord
    private(set) var round: Round
    package private(set) var clients: LedgerClients
    /// Nil if no surveys are compared.
    @Indirect package var quietRuns: QuietRuns?
    let host: HostWatch
    package let probing = Probing()
    let stepWatch = StepWatch()
    /// Notices whether a recovery or a change has edited the operator's secrets.
    ///
    /// The machines may need these secrets after a boot, so such an edit is a reason to test a reboot.
    package let secretStore: FolderChanges
    /// Notices when the operator's secrets change, because the journal must know a new secret to hide it in the logs.
    private let secretsWatch: FolderChanges
    let secrets: [String: String]

    /// Prepares a case, and writes a temporary `unproven` verdict to the evidence.
    ///
    /// If the case is interrupted, that verdict remains.
    ///
    /// - Parameters:
    ///   - hasClients: Whether clients will write, although the case may be a fidelity gate.
    ///   - earlier: An earlier attempt at the same case, which this attempt replaces in the evidence.
    init(
        _ label: CaseLabel, on system: any RunningLab, draft: VerdictDraft, round: Round = .only,
        hasClients: Bool = false, after earlier: Attempt? = nil
    ) throws {
        self.system = system
        self.label = label
        self.draft = draft
        self.round = round
        var record = Self.makeRecord(from: label.naming(draft.verdict), on: system, after: earlier)
        let hasMachines = !(system.sandbox.provider is NoMachines)
        // Most fidelity gates only compare a healthy lab with production, which needs no writes.
        if system.stores.names.isEmpty, hasClients || record.draft.kind != .gate {
            record.draft.hasNoStore = true
            if hasMachines { record.draft.note(Verdict.missingStore) }
        }
        newRecord = record
        let safe = system.sandbox.safe
        secretStore = FolderChanges(in: safe)
        secretsWatch = FolderChanges(in: safe)
        secrets = try draft.secrets(safe)
        let redactor = try Redactor(secrets)
        try KnownSecrets.add(secrets)
        evidence =
            try earlier?.evidence.beginningAgain(record.draft, redactor: redactor)
            ?? draft.run.beginCase(record.draft, redactor: redactor)
        backupOutput = BackupOutput(of: evidence, title: label.title)
        clients = try LedgerClients(in: system.sandbox, of: evidence, stores: system.stores, round: round)
        host = HostWatch(of: system.sandbox) { [journal = evidence.journal] in journal.elapsed.seconds }
    }

    private static func makeRecord(
        from blank: Verdict, on system: any RunningLab, after earlier: Attempt?
    ) -> CaseRecord {
        var record = CaseRecord(blank)
        record.ledger.stores = system.stores.names
        record.ledger.slowStores = system.stores.slow
        record.host.isEmulating = record.draft.sandbox.accelerator == Accelerator.emulation.rawValue
        record.draft.started = earlier?.verdict.started ?? record.draft.started
        return record
    }

    /// Returns a copy with clients of its own, whose writes do not count because the first round is not judged.
    func forFirstRound() throws -> CaseContext {
        var lab = self
        lab.round = .first
        lab.clients = try LedgerClients(
            in: system.sandbox, of: evidence, stores: system.stores, round: .first)
        return lab
    }

    /// Seconds since the start of the case.
    package var now: Double { evidence.journal.elapsed.seconds }

    package var slowdown: Int { system.sandbox.provider.slowdown }

    /// Describes a wait that has just timed out; `began` is its start, in seconds since the start of the case.
    package func wait(since began: Double) -> Objection.Wait { .init(from: began, to: now) }

    /// Writes an entry to the journal, and returns its time in seconds since the start of the case.
    ///
    /// Entries of a first round are not written, because times and losses are measured in the second round.
    @discardableResult
    package func mark(_ entry: JournalEntry) throws -> Double {
        round == .first ? now : try evidence.journal.record(entry).at
    }

    /// Reports progress, redacted because a probe's output may contain a secret.
    @Sendable package func say(_ line: String) {
        label.say("\(label.title): \(evidence.journal.redact(line))")
    }

    /// Prints lines that stay on the screen, unless the user wants only the result.
    package func announce(_ lines: [String]) {
        Reporter.shared.announce(lines.map { "\(label.title): \(evidence.journal.redact($0))" })
    }

    /// Prints a line of progress; with `--verbose`, it also prints `seen`, which is what a check has observed.
    package func say(_ line: String, seen: String) {
        say(line)
        Reporter.shared.quote(evidence.journal.redact(seen), of: label.title)
    }

    /// Passes the sandbox's current secrets to the journal, which redacts them from now on.
    @Sendable package func learnSecrets() {
        guard secretsWatch.hasChanged() else { return }
        // A section may leave unreadable files in the secret store. That must not prevent the verdict.
        guard let secrets = try? draft.secrets(system.sandbox.safe) else { return }
        try? evidence.journal.learn(secrets)
        try? KnownSecrets.add(secrets)
    }

    func player(human: HumanTable, stepDeadline: Duration) -> SectionPlayer {
        SectionPlayer(
            system: system, journal: evidence.journal, secrets: secrets, learnSecrets: learnSecrets,
            human: human,
            title: label.title, stepDeadline: stepDeadline, say: say)
    }
}
