import Evidence
import Foundation

/// One case as the template needs it: drawings, and texts that the template escapes.
struct CasePage {
    let anchor: String
    let name: String
    let verdict: String
    /// Whether another attempt at the same case counts instead of this one.
    let isRepeated: Bool
    let reason: String
    let details: [String]
    let next: String?
    var notes: [String]
    /// The notes that any change of this lab gets.
    let notesOnLab: [String]
    let hasNotesOnLab: Bool
    let isChange: Bool
    /// Whether these figures are shown.
    ///
    /// A change leaves out what was not measured.
    let showsLoss: Bool, showsOutages: Bool
    let warnings: [String]
    let provider: String
    let failing: String?
    let failingTarget: String
    let section: String
    let fault: String
    /// Whether it is a drill, with a fault, a section and a recovery.
    let isDrill: Bool
    let base: String?
    let checks: [CheckRow]
    let hasChecks: Bool
    let survey: SurveyPart?
    let change: ChangePart?
    let outages: [OutageCell]
    let outageShort: String
    let otherFigures: [OtherFigure]
    let recovery: String
    let budget: String
    /// Recovery against budget, for the table of cases.
    let recoveryShort: String
    let loss: String
    let lossDetail: [LossRow]
    let hasLossDetail: Bool
    let bar: BarPart?
    let timeline: TimelinePage?
    let transcript: TranscriptPage?
    let logs: [Log]
    /// The path of the local log below the evidence folder; nil if this computer has none.
    let localLog: String?
    let problems: [String]

    /// One check of a fidelity gate or of an applied change.
    struct CheckRow {
        let check: String
        let result: String
        let seen: String
    }
    /// The outage of a store or a probe.
    struct OutageCell {
        let store: String
        let outage: String
        let kind: String
    }
    /// One store that lost writes, or whose backups may lag behind.
    struct LossRow {
        let lossStore: String
        let lostWrites: String
        let point: String
        let conceded: String
    }
    /// One log of a case that did not pass.
    struct Log {
        let logTitle: String
        let text: String

        init(_ log: JournalEntry.Logged) {
            logTitle = log.of.map { "\($0), from \(log.machine)" } ?? "Last log lines of \(log.machine)"
            text = log.text
        }
    }
    /// The bar of recovery against budget.
    struct BarPart {
        let barDrawing: String
        let barWords: String
        let hasDeclared: Bool
    }

    init(_ one: CaseEvidence, named name: String, number: Int, isRepeated: Bool) {
        let verdict = one.verdict
        let timeline = Timeline(of: one)
        let steps = timeline?.steps ?? []
        let point = FailingPoint(of: one, steps: steps)
        anchor = "case-\(number)"
        self.name = name + (verdict.mutation.map { " [\($0)]" } ?? "")
        provider = verdict.sandbox.providerDescription
        warnings = verdict.warnings ?? []
        self.verdict = verdict.result.rawValue
        self.isRepeated = isRepeated
        let diagnosis = Diagnosis(verdict)
        reason = diagnosis?.headline ?? verdict.reason
        details = diagnosis?.details ?? []
        next = diagnosis?.next
        let notesOnLab = verdict.change?.notesOnLab ?? []
        self.notesOnLab = notesOnLab
        hasNotesOnLab = !notesOnLab.isEmpty
        notes =
            (verdict.notes ?? []).filter { $0 != diagnosis?.next && !notesOnLab.contains($0) }
            + [verdict.left].compactMap(\.self).map { "The section has left: \($0.joined(separator: "; "))." }
        isChange = verdict.kind == .apply
        showsLoss = verdict.hasClients && (!isChange || verdict.lostWrites != nil)
        showsOutages = verdict.hasClients && (!isChange || !verdict.outages.isEmpty)
        failing = point?.words
        failingTarget = point?.step.map { "case-\(number)-step-\($0 + 1)" } ?? "case-\(number)"
        section = verdict.section.map { "\u{201C}\($0.title)\u{201D}, line \($0.line)" } ?? "not known"
        fault = Self.fault(one.fault)
        isDrill = verdict.kind == nil
        base = verdict.base.map { String($0.prefix(12)) }
        checks = (verdict.checks ?? []).map {
            CheckRow(check: $0.name, result: $0.holds ? "passed" : "failed", seen: $0.seen)
        }
        hasChecks = !checks.isEmpty
        survey = verdict.survey.map { SurveyPart($0, isOfChange: verdict.change != nil) }
        change = verdict.change.flatMap(ChangePart.init)
        outages = verdict.outages.map { store, seconds in
            let text = seconds.map { $0 == 0 ? "none" : $0.asTime } ?? "not back"
            return OutageCell(store: store, outage: text, kind: seconds == nil ? "bad" : "")
        }
        outageShort = verdict.hasClients ? verdict.longestOutage ?? "not measured" : "-"
        otherFigures = OtherFigure.all(of: verdict)
        recovery = verdict.recoverySeconds?.asTime ?? "not measured"
        budget = verdict.budgetSeconds?.asTime ?? "not known"
        recoveryShort =
            verdict.recoverySeconds.map {
                $0.asTime + (verdict.budgetSeconds.map { " of \($0.asTime)" } ?? "")
            }
            ?? (isDrill ? "not measured" : "-")
        loss = verdict.hasClients ? Self.loss(verdict) : "-"
        lossDetail = Set(verdict.ledger.recoveryPointSeconds.keys).union(verdict.ledger.concededSeconds.keys)
            .sorted()
            .map { store in
                LossRow(
                    lossStore: store, lostWrites: verdict.ledger.lostWrites?[store] ?? "none",
                    point: verdict.ledger.recoveryPointSeconds[store]?.asTime ?? "nothing",
                    conceded: verdict.ledger.concededSeconds[store]?.asTime ?? "nothing")
            }
        hasLossDetail = !lossDetail.isEmpty
        bar = verdict.recoverySeconds.map { seconds in
            let declared = one.declaredSeconds ?? 0
            let bar = BudgetBar(recovery: seconds, declared: declared, budget: verdict.budgetSeconds)
            return BarPart(
                barDrawing: bar.svg(prefix: "case-\(number)"), barWords: bar.words, hasDeclared: declared > 0)
        }
        self.timeline = timeline.map {
            TimelinePage($0, failing: point, of: verdict, prefix: "case-\(number)")
        }
        transcript = steps.isEmpty ? nil : TranscriptPage(steps, failing: point, prefix: "case-\(number)")
        logs = one.events.compactMap { if case .logged(let log) = $0.entry { Log(log) } else { nil } }
        let log = LocalFiles(ofCase: one.folder).log
        let hasLog = FileManager.default.fileExists(atPath: log.path)
        localLog = hasLog ? log.pathComponents.suffix(5).joined(separator: "/") : nil
        problems = one.problems
    }

    private static func fault(_ fault: Verdict.Fault?) -> String {
        guard let fault else { return "none was injected" }
        let seen = fault.seen.map { ": \($0)" } ?? ""
        return "\(fault.kind) on \(fault.target), \(fault.confirmed ? "confirmed" : "not confirmed")\(seen)"
    }

    private static func loss(_ verdict: Verdict) -> String {
        let ledger = verdict.ledger
        guard verdict.hasNoStore != true else { return "not measured" }
        guard let lost = ledger.lost else { return "not read back" }
        let conceded = ledger.conceded > 0 ? ", \(ledger.conceded) of them allowed" : ""
        let unread = verdict.unreadStores.map { "; not read back: \($0.joined(separator: ", "))" } ?? ""
        return "\(lost) of \(ledger.acknowledged)\(conceded)\(unread)"
    }
}
