import Basics
package import Evidence
import Foundation
package import Surveys

/// Everything that the phases of a case have observed, which is the only input of ``Ruling``.
///
/// A record can be saved as JSON and judged again. It is not part of the evidence, and only the version that wrote
/// it can read it. All times are seconds since the start of the case.
package struct CaseRecord: Codable, Sendable {
    /// The operator's progress through the section of the runbook.
    package struct Section: Codable, Sendable {
        /// The line number of each step in the runbook.
        package var lines: [Int] = []
        /// Whether a person recovers the lab by hand, so that the section is not run.
        package var isByHand = false
        /// Whether the lab recovers by itself, so that the section only confirms the recovery.
        package var healsItself = false
        package var hasBegun = false
        /// Whether the operator has reached the end of the section.
        ///
        /// It is also true if a person recovers the lab by hand, although the section is not run then.
        package var isFollowed = false
        package var hasSucceededStep = false
        /// The lines whose commands have failed without ending their step; nil if there is none.
        package var failedLines: [Int]?
        /// The time that a person would have taken for the manual steps.
        package var humanSeconds = 0.0
        /// The step numbers, from 1, after which the operator broke off and began the section again.
        package var breaks: [Int] = []
        /// The complaint that the section did not tell the operator about lost writes; nil if it did, or did not have to.
        package var silence: String?
    }

    /// The services (systemd units and containers) that crashed.
    ///
    /// After the recovery or the change, the case watches for a while whether a service keeps crashing. Each text in the
    /// lists names one service and describes its last crash.
    package struct Crashes: Codable, Sendable {
        /// The names of the services that kept crashing before the fault.
        package var restless: Set<String> = []
        /// The services that crashed while they were watched, but did not crash before the fault.
        package var dying: [String] = []
        /// The services that crashed while they were watched, and also before the fault.
        package var stillDying: [String] = []
        /// The services that had crashed, and had not started again when the case stopped watching them.
        package var down: [String] = []
        /// Whether the case had to wait, to see if a service crashes again.
        package var didWait = false
    }

    /// The git setting with which the user allows output that may quote production's data from a real backup.
    package static let outputSetting = "drills.backupOutput"
    /// The text that replaces output in the evidence if the output may quote a real backup.
    package static let withheld = String.withheld

    /// The unfinished verdict, with the facts that need no judging, such as the fault and the steps.
    @Indirect package var draft: Verdict
    /// The conditions that the case must meet besides the health checks and the ledger; nil if the lab is not surveyed.
    @Indirect package var rules: RecoveryRules?
    /// Whether the lab's output is kept out of the evidence, because it may quote a real backup.
    package var withholdsOutput = false
    /// The time at which the backup began.
    package var backedUp: Double?
    /// The time at which the fault was injected.
    package var injected: Double?
    /// The time at which the fault was confirmed.
    package var confirmed: Double?
    /// The time at which the section ended.
    package var followed: Double?
    /// The time at which the lab was healthy again.
    package var healthy: Double?
    package var section = Section()
    @Indirect package var ledger = LedgerRecord()
    package var crashes = Crashes()
    @Indirect package var survey: SurveyRecord?
    @Indirect package var change: ChangeRecord?
    @Indirect package var answers: AnswersRecord?
    /// The answers behind the manifest's `logins`, which are asked once, after the last survey.
    @Indirect package var logins: AnswersRecord?
    @Indirect package var visit: VisitRecord?
    @Indirect package var secrets: SecretsRecord?
    /// The lab's own data, if a drill replaces it with a real backup.
    @Indirect package var dataBeforeRealBackup: LabSurvey?
    /// What the restore of a real backup has not brought back; nil if the case has restored none.
    package var gapsOfRealBackup: [BackupGap]?
    /// The machines that were restarted after the recovery, and came up healthy.
    package var rebooted: [String]?
    package var host = HostRecord()
    /// The reason why a phase stopped early; nil if no phase did.
    @Indirect package var ending: Objection?
    /// Objections from phases that could not check something, but continued.
    package var doubts: [Objection] = []
    /// The wait whose timeout made one of the checks in ``draft`` fail; nil if no check timed out.
    package var expiredCheck: Objection.Wait?

    package init(_ draft: Verdict) { self.draft = draft }

    /// False for an applied change and for a fidelity gate.
    package var isDrill: Bool { draft.kind == nil }

    /// Whether the lab has come up again, after a reboot or with new pods in place of one.
    package var hasRestarted: Bool { rebooted != nil || change?.renewed != nil }

    /// The words that messages use for how the lab is started again.
    var restart: String { (change?.plan ?? .full).restart }

    /// Whether every check in ``draft`` has succeeded so far.
    package var holds: Bool { draft.checks?.allSatisfy(\.holds) ?? true }

    /// The name that messages use for what is judged.
    package var subject: String { change == nil ? "the recovery" : "the change" }

    /// The name that messages use for what was done to the lab.
    package var event: String { change == nil ? "the fault" : "the change" }

    /// The ``ending`` of a run that was interrupted.
    ///
    /// The record of such a run says nothing about the runbook.
    package var cutOff: Objection? { ending?.cause == .cutOff ? ending : nil }

    /// Whether the lab's output must now be hidden, because it may contain production's data.
    ///
    /// Such data enters the lab only when the section restores a real backup. So output from before the section is
    /// safe.
    package var mayQuoteBackup: Bool { withholdsOutput && section.hasBegun }

    /// Whether the surveys before and after the case can compare the lab's data.
    ///
    /// They cannot if a drill restores a real backup of production, because that replaces the data between the surveys.
    /// A change may also start from such a backup, but it is restored before the first survey.
    package var surveysData: Bool { draft.backups == nil || change != nil }

    /// Returns a text from the lab as a quote, or a placeholder if not even the terminal may show it.
    package func shown(_ text: String) -> String { withholdsOutput ? Self.withheld : text.asQuote }

    /// Adds a note that contains output of the lab, unless that output could quote a real backup.
    package mutating func note(quoting sentence: String) {
        if !mayQuoteBackup { draft.noteOnce(sentence) }
    }
}

extension Verdict {
    package mutating func noteOnce(_ sentence: String) {
        if notes?.contains(sentence) != true { note(sentence) }
    }

    /// Adds a note that tells the user what to do, and also lists it as advice.
    package mutating func advise(_ sentence: String) {
        noteOnce(sentence)
        if advice?.contains(sentence) != true { advice = (advice ?? []) + [sentence] }
    }

    /// Adds a warning about the user's own settings; what concerns the lab must be a finding.
    mutating func warn(_ sentence: String) { warnings = ((warnings ?? []) + [sentence]).distinct }

    package mutating func add(_ check: Check) { checks = (checks ?? []) + [check] }
}
