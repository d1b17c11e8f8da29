import Basics
import Evidence
import Findings
import Questions
import Surveys

/// Checks the answers of the services: working requests must still work, and refused requests must still be refused.
struct AnswersCheck: Check {
    fileprivate static let maxListedAnswers = 4

    private let judged: JudgedCase
    private let asked: AnswersRecord
    /// For each round of requests, the comparison of its answers with those from before the change or the fault.
    private var comparisons: [AnswerComparison]

    init?(_ judged: JudgedCase) {
        guard let asked = judged.record.answers ?? judged.record.logins, !asked.rounds.isEmpty else {
            return nil
        }
        self.judged = judged
        self.asked = asked
        comparisons = asked.rounds.map { AnswerComparison(of: $0.answers, with: asked.base) }
        if let logins = judged.record.logins, let round = logins.rounds.last {
            comparisons[comparisons.count - 1].add(AnswerComparison(of: round.answers, with: logins.base))
        }
    }

    let name: String? = "answers"

    var findings: [any CaseFinding] {
        let unasked = judged.record.holds ? comparisons.flatMap(\.unasked).distinct : []
        return Self.joiningEffects(differences.map(finding)) + unasked.map(UnaskedQuestions.init)
            + changedFirewalls
    }

    /// Many harmless answers that differ in the same way get one line.
    private static func joiningEffects(_ answers: [DifferentAnswer]) -> [DifferentAnswer] {
        let alike = Dictionary(grouping: answers.filter(\.isHarmless), by: \.detail)
        return answers.compactMap { answer in
            guard answer.isHarmless, let all = alike[answer.detail], all.count > maxListedAnswers else {
                return answer
            }
            var first = answer
            first.othersAlike = all.count - 1
            return answer.subject == all[0].subject ? first : nil
        }
    }

    private func finding(of difference: AnswerDifference) -> DifferentAnswer {
        let label = difference.answer.label
        let failedRounds = comparisons.indices.filter { round in
            comparisons[round].differences.contains { $0.isFailure && $0.answer.label == label }
        }
        // What lies behind a login is asked only once, so it is not known when it broke.
        let behindLogin = asked.base.hasSeen(label) ? nil : judged.record.logins?.rounds.last
        let round = behindLogin ?? failedRounds.first.map { asked.rounds[$0] }
        return DifferentAnswer(
            difference: difference, isOfLaterRound: behindLogin == nil && failedRounds.first != 0,
            isFixedByRestart: failedRounds.last != comparisons.indices.last,
            // A busy host can explain a missing answer, but not a wrong answer.
            wait: difference.answer.outcome == .silent ? round?.wait : nil)
    }

    private var differences: [AnswerDifference] {
        var collected: [AnswerDifference] = []
        for comparison in comparisons {
            collected += comparison.differences.filter { new in
                !collected.contains { earlier in
                    earlier.answer.label == new.answer.label && earlier.weight == new.weight
                }
            }
        }
        collected.removeAll {
            $0.answer.kind == .error && (!isPersistent($0.answer) || isOfTheLab($0.answer))
        }
        let haveEarlierChecksPassed = judged.record.holds
        // After a failed check, services may be down, so most changed answers say nothing new. But a security hole is
        // always reported.
        return collected.filter { haveEarlierChecksPassed || $0.weight == .opened }
    }

    /// An error that appears only sometimes may have nothing to do with the change or the recovery.
    private func isPersistent(_ error: Answer) -> Bool {
        let hadErrorsBefore = asked.base.hasErrors(in: error.label)
        let hasOnlyOneRound = asked.rounds.count < 2
        // If the service logged errors before, one round is too little to show that an error is persistent.
        if hadErrorsBefore, hasOnlyOneRound { return false }
        return asked.rounds.allSatisfy { $0.answers.has(error) }
    }

    /// Whether an error is in the log of the built-in cluster's own Kubernetes, which says nothing about production.
    private func isOfTheLab(_ error: Answer) -> Bool {
        let ownUnits = judged.record.survey?.origins?.ofTheBase.filter { $0.hasPrefix("kube") } ?? []
        return ownUnits.contains { error.label.hasSuffix(" log of \($0.replacing(".service", with: ""))") }
    }

    var success: String? {
        guard judged.record.holds else { return nil }
        let behindLogins = judged.record.logins.map { "behind the logins: \($0.base.summary)" }
        let summary = [judged.record.answers?.base.summary, behindLogins].compactMap(\.self)
            .joined(separator: "; ")
        return summary.isEmpty
            ? "the base has nothing that could be asked" : "asked before and after: \(summary)"
    }

    private var bases: [BaseAnswers] { judged.record.baseAnswers }

    private var udpServices: [String: [String]] {
        asked.base.udpServices(besides: asked.rounds[asked.rounds.count - 1].answers)
    }

    /// No question would notice if a new rule shut the clients of a UDP port out.
    private var changedFirewalls: [PlainFinding] {
        guard let survey = judged.record.survey else { return [] }
        return udpServices.sorted { $0.key < $1.key }.compactMap { machine, services in
            func rules(in survey: LabSurvey) -> [LabSurvey.Item] {
                survey.items(.firewall).filter { $0.place == machine && $0.count != 0 }
            }
            guard survey.readings.contains(where: { rules(in: $0.after) != rules(in: survey.before) }) else {
                return nil
            }
            return PlainFinding(
                .doubt(check: "Add a probe for them, or check yourself that their clients still get through"),
                .answers,
                "\(machine): UDP ports",
                "of \(services.inWords) are behind a changed firewall, and nobody asks them")
        }
    }

    private var tooLargeTables: [String] {
        guard bases.contains(where: \.hasReadPages), let before = judged.record.survey?.before else {
            return []
        }
        return TableValues.tooLarge(in: before)
    }

    func report(in verdict: inout Verdict) {
        guard judged.record.holds else { return }
        // The built-in cluster's own programs say nothing about production.
        let ownUnits = judged.record.survey?.origins?.ofTheBase ?? []
        let byPort = asked.base.knownOnlyByPort.filter { name in
            !ownUnits.contains("\(name.prefix { $0 != " " }).service")
        }
        let limits = [
            "Only the port of these services was asked": byPort,
            "Nobody asks the UDP ports of these services": udpServices.values.joined().sorted(),
            "These gave no answer in time, even before \(judged.record.event)": bases.flatMap(\.timeouts),
            "These answers vary by themselves, and were not compared": bases.flatMap(\.varying),
            "No entry of `logins` has passed these logins, so the pages behind them were not asked":
                asked.base.logins(notAmong: judged.record.logins?.base),
            "These tables are too large, so it is not known which pages show them": tooLargeTables,
            "These could not be asked, even before \(judged.record.event)": bases.flatMap(\.unasked).map(
                \.words
            ).distinct,
        ]
        for (words, names) in limits.sorted(by: { $0.key < $1.key }) where !names.isEmpty {
            verdict.noteOnce("\(words): \(names.inWords).")
        }
        if judged.isChange, asked.rounds[0].isAfterBoot {
            let event = judged.record.rebooted == nil ? "restart" : "reboot"
            verdict.noteOnce(
                "The lab was asked only after its \(event), since asking it may change its data.")
        }
    }
}

extension CaseRecord {
    fileprivate var baseAnswers: [BaseAnswers] { [answers, logins].compactMap { $0?.base } }
}

private struct UnaskedQuestions: CaseFinding {
    let questions: Answers.Unasked

    let aspect = Verdict.Cause.answers
    let isCertain = false
    var subject: String { questions.words }
    var words: Explanation { Explanation([subject]) }

    static func wording(of all: [Self], in judged: JudgedCase) -> Wording {
        Wording(
            explanation: "what the base has answered could not be asked again: \(all.map(\.subject).inWords)")
    }
}

private struct DifferentAnswer: CaseFinding {
    let difference: AnswerDifference
    /// Whether it has first failed after the jobs and the reboot.
    let isOfLaterRound: Bool
    /// The last round follows the reboot.
    ///
    /// So if a request has failed only in earlier rounds, the reboot has fixed it.
    let isFixedByRestart: Bool
    let wait: Objection.Wait?
    /// How many further answers it stands for.
    var othersAlike = 0

    let aspect = Verdict.Cause.answers
    var subject: String { difference.answer.label }
    var isHarmless: Bool { !difference.isFailure }
    var isCertain: Bool { difference.weight != .unsure }
    func entries(among declared: Declarations) -> [String] { difference.entries(among: declared) }

    private var kind: Answer.Kind { difference.answer.kind }
    var words: Explanation { Explanation([difference.sentence]) }
    var detail: String? { difference.detail + (othersAlike > 0 ? ", as do \(othersAlike) more" : "") }
    var note: String? { detail.map { "\(subject) \($0)." } }

    var listedAs: Verdict.ChangeReport.Effect.Kind? {
        !isCertain ? .notSeen : difference.isFailure ? .lost : .changed
    }

    static func wording(of failures: [Self], in judged: JudgedCase) -> Wording {
        let record = judged.record
        var wording = Wording(of: Array(failures.prefix(AnswersCheck.maxListedAnswers)))
        let unlistedCount = failures.count - AnswersCheck.maxListedAnswers
        if unlistedCount > 0 { wording.explanation.facts.append("\(unlistedCount) more answers differ") }
        if failures[0].isFixedByRestart {
            let event = record.rebooted == nil ? record.restart : "a reboot"
            wording.explanation.facts.append("\(event) puts that right, so the change may lack a restart")
        }
        if failures[0].isOfLaterRound { wording.explanation.lead = "after the jobs and \(record.restart), " }

        if failures.contains(where: { $0.kind == .login }) {
            wording.explanation.next =
                "Correct \(record.subject). If the password is new on purpose, write it into `logins`."
        } else if !failures[0].isCertain {
            wording.suggestion = Suggestion(
                condition: "Check yourself that production can do with this, and then",
                entries: entries(allowing: failures.map(\.subject), in: record))
        } else {
            wording.suggestion = Suggestion(
                remedy: judged.isChange ? "Correct the change." : "Add what is missing to the section.",
                condition: "Only if you mean this,",
                entries: entries(allowing: failures.map(\.subject), in: record))
        }
        return wording
    }

    /// Many pages of one folder share an entry, if all that the base has answered there has failed.
    private static func entries(allowing failed: [String], in record: CaseRecord) -> [String] {
        let others = Set(record.baseAnswers.flatMap(\.labels)).subtracting(failed)
        return failed.map { label in
            guard let site = label.prefixMatch(of: /\S+ page https?:\/\/[^\/]+/) else { return label }
            let folders = label[site.range.upperBound...].ranges(of: "/").map { label[..<$0.upperBound] }
            let shared = folders.first { folder in !others.contains { $0.hasPrefix(folder) } }
            guard let shared, failed.count(where: { $0.hasPrefix(shared) }) > AnswersCheck.maxListedAnswers
            else {
                return label
            }
            return "\(shared)*"
        }.distinct
    }
}
