import Evidence
import Judges
import Machines
import Operator

/// What the phases of a case, a fidelity gate or an applied change work with: a lab, its clients, and the evidence.
struct CaseLab: Sendable {
    /// Which strike of a fault the phases are about; only a case that is struck twice has two.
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
    /// Notices a change of the operator's secrets, which he may need after a boot.
    let secretStore: FolderChanges
    private let unlearnedSecrets: FolderChanges
    private let secrets: [String: String]

    /// Enters the beginning of a case in its run's evidence, with the unproven verdict that stays if it is cut off.
    ///
    /// - Parameter earlier: An attempt at the same case in another sandbox, whose place in the evidence this one takes.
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

    /// The same lab for the first of two strikes, which has clients of its own.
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

    /// A wait that began at this second, and has just expired.
    func wait(since began: Double) -> Objection.Wait { .init(from: began, to: now) }

    /// Journals a phase, and returns its moment.
    ///
    /// A first round leaves only its steps in the journal, since times and losses are those of the second.
    @discardableResult
    func mark(_ entry: JournalEntry) throws -> Double {
        round == .first ? now : try evidence.journal.record(entry).at
    }

    /// Reports progress; what a probe saw may hold a secret.
    @Sendable func say(_ line: String) { label.say("\(label.title): \(evidence.journal.redact(line))") }

    /// Reports a phase; what it has seen is printed only with `--verbose`.
    func say(_ line: String, seen: String) {
        say(line)
        Reporter.shared.quote(evidence.journal.redact(seen), of: label.title)
    }

    /// Has the journal redact the secrets that the sandbox has by now.
    @Sendable func learnSecrets() {
        guard unlearnedSecrets.hasChanged() else { return }
        // A section may leave anything in the secret store, and what cannot be read there is no reason to lose a verdict.
        try? evidence.journal.learn(draft.secrets(system.sandbox.safe))
    }

    /// What follows sections in this lab.
    func player(human: HumanTable, stepDeadline: Duration) -> SectionPlayer {
        SectionPlayer(
            system: system, journal: evidence.journal, secrets: secrets, learnSecrets: learnSecrets,
            human: human,
            title: label.title, stepDeadline: stepDeadline, say: say)
    }
}
