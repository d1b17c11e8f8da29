import Evidence
import Judges
import Machines
import Operator

/// The lab, the clients and the evidence that the phases of a case, a fidelity gate or an applied change use.
struct CaseLab: Sendable {
    /// Which injection of the fault the phases belong to; only a `struckTwice` variant has two rounds.
    enum Round { case only, first, second }

    var system: any SystemUnderTest
    let label: CaseLabel
    let draft: VerdictDraft
    let evidence: EvidenceCase
    let backupOutput: BackupOutput
    /// The record with which the phases begin.
    let newRecord: CaseRecord
    private(set) var round: Round
    private(set) var clients: LedgerClients
    /// Nil unless this is a drill in a lab that is surveyed.
    var quietRuns: QuietRuns?
    let host: HostWatch
    let probing = Probing()
    let stepWatch = StepWatch()
    /// Notices changes to the operator's secrets, which may be needed after a boot.
    let secretStore: FolderChanges
    /// Notices changes to the secrets since the journal last learned them.
    private let unlearnedSecrets: FolderChanges
    private let secrets: [String: String]

    /// Begins a case in the run's evidence, with an unproven verdict that remains if the case is interrupted.
    ///
    /// - Parameter earlier: An earlier attempt at the same case, which this attempt replaces in the evidence.
    init(
        _ label: CaseLabel, on system: any SystemUnderTest, draft: VerdictDraft, round: Round = .only,
        after earlier: Attempt? = nil
    ) throws {
        self.system = system
        self.label = label
        self.draft = draft
        self.round = round
        var record = CaseRecord(label.naming(draft.verdict))
        record.ledger.stores = system.stores.names
        record.ledger.slowStores = system.stores.slow
        record.host.isEmulating = record.draft.sandbox.accelerator == Accelerator.emulation.rawValue
        record.draft.started = earlier?.verdict.started ?? record.draft.started
        if system.stores.names.isEmpty, record.draft.kind != .gate {
            record.draft.hasNoStore = true
            if !(system.sandbox.provider is NoMachines) {
                record.draft.note("The lab has no store, so no loss of writes was measured.")
            }
        }
        newRecord = record
        let safe = system.sandbox.safe
        secretStore = FolderChanges(in: safe)
        unlearnedSecrets = FolderChanges(in: safe)
        secrets = try draft.secrets(safe)
        let redactor = try Redactor(secrets)
        evidence =
            try earlier?.evidence.beginningAgain(record.draft, redactor: redactor)
            ?? draft.run.beginCase(record.draft, redactor: redactor)
        backupOutput = BackupOutput(of: evidence, title: label.title)
        clients = try LedgerClients(in: system.sandbox, of: evidence, stores: system.stores, round: round)
        host = HostWatch(of: system.sandbox) { [journal = evidence.journal] in journal.elapsed.seconds }
    }

    /// Returns this lab with separate clients, for the first of two rounds.
    func forFirstRound() throws -> CaseLab {
        var lab = self
        lab.round = .first
        lab.clients = try LedgerClients(
            in: system.sandbox, of: evidence, stores: system.stores, round: .first)
        return lab
    }

    /// Seconds since the start of the case.
    var now: Double { evidence.journal.elapsed.seconds }

    var slowdown: Int { system.sandbox.provider.slowdown }

    /// Describes a wait that started at the second `began` and has just expired.
    func wait(since began: Double) -> Objection.Wait { .init(from: began, to: now) }

    /// Writes an entry to the journal, and returns its time in seconds since the start of the case.
    ///
    /// In a first round the entry is not written, because times and losses are measured in the second round.
    @discardableResult
    func mark(_ entry: JournalEntry) throws -> Double {
        round == .first ? now : try evidence.journal.record(entry).at
    }

    /// Reports progress, redacted because a probe's output may contain a secret.
    @Sendable func say(_ line: String) { label.say("\(label.title): \(evidence.journal.redact(line))") }

    /// Reports a phase; the observation `seen` is printed only with `--verbose`.
    func say(_ line: String, seen: String) {
        say(line)
        Reporter.shared.quote(evidence.journal.redact(seen), of: label.title)
    }

    /// Passes the sandbox's current secrets to the journal, which redacts them from now on.
    @Sendable func learnSecrets() {
        guard unlearnedSecrets.hasChanged() else { return }
        // A section may leave unreadable files in the secret store. That must not prevent the verdict.
        try? evidence.journal.learn(draft.secrets(system.sandbox.safe))
    }

    /// Makes the player that follows runbook sections in this lab.
    func player(human: HumanTable, stepDeadline: Duration) -> SectionPlayer {
        SectionPlayer(
            system: system, journal: evidence.journal, secrets: secrets, learnSecrets: learnSecrets,
            human: human,
            title: label.title, stepDeadline: stepDeadline, say: say)
    }
}
