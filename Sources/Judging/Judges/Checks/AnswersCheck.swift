import Basics
import Evidence
import Questions
import Surveys

/// Checks the answers of the services: working requests must still work, and refused requests must still be refused.
struct AnswersCheck: Check {
    private static let maxListedAnswers = 4

    private let judged: JudgedCase
    private let asked: AnswersRecord
    /// For each round of requests, the comparison of its answers with those from before the change or the fault.
    private let comparisons: [AnswerComparison]

    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let asked = judged.record.answers ?? judged.record.logins, !asked.rounds.isEmpty else {
            return CheckResult()
        }
        var comparisons = asked.rounds.map { AnswerComparison(of: $0.answers, with: asked.base) }
        if let logins = judged.record.logins, let round = logins.rounds.last {
            comparisons[comparisons.count - 1].add(AnswerComparison(of: round.answers, with: logins.base))
        }
        let check = AnswersCheck(judged: judged, asked: asked, comparisons: comparisons)
        check.fill(&verdict)
        let usedEntriesOfMayDiffer = check.differences.flatMap { $0.entries(among: judged.declarations) }
        return CheckResult(
            name: "answers", objections: [check.failure, check.doubt].compactMap(\.self),
            success: check.success, usedDeclarations: usedEntriesOfMayDiffer)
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

    private func isDeclared(_ difference: AnswerDifference) -> Bool {
        !difference.entries(among: judged.declarations).isEmpty
    }

    private var success: String? {
        guard judged.record.holds else { return nil }
        let behindLogins = judged.record.logins.map { "behind the logins: \($0.base.summary)" }
        let summary = [judged.record.answers?.base.summary, behindLogins].compactMap(\.self)
            .joined(separator: "; ")
        return summary.isEmpty
            ? "the base has nothing that could be asked" : "asked before and after: \(summary)"
    }

    private var failure: Objection? {
        let failures = differences.filter { $0.isFailure && !isDeclared($0) }
        guard let first = failures.first else { return nil }
        var facts = failures.prefix(Self.maxListedAnswers).map(\.sentence)
        let unlistedCount = failures.count - Self.maxListedAnswers
        if unlistedCount > 0 { facts.append("\(unlistedCount) more answers differ") }
        let failedRounds = rounds(failing: first.answer)
        // The last round of requests is sent after the reboot. So if a request failed only in earlier rounds, the
        // reboot has fixed the problem.
        if failedRounds.last != comparisons.indices.last {
            let event = judged.record.rebooted == nil ? judged.record.restart : "a reboot"
            facts.append("\(event) puts that right, so the change may lack a restart")
        }
        // A busy host can explain a missing answer, but not a wrong answer.
        let areSilent = failures.allSatisfy { $0.answer.outcome == .silent }
        let firstFailedRound = failedRounds[0]
        let isBehindLogin = !asked.base.hasSeen(first.answer.label)
        let wait = (isBehindLogin ? judged.record.logins?.rounds.last : nil) ?? asked.rounds[firstFailedRound]
        let objection = Objection.failed(
            .answers, Explanation(facts, next: advice(on: failures)), after: areSilent ? wait.wait : nil)
        // What lies behind a login is asked only once, so it is not known when it broke.
        if isBehindLogin, judged.record.logins != nil { return objection }
        return objection.led(by: firstFailedRound > 0 ? "after the jobs and \(judged.record.restart), " : "")
    }

    private func rounds(failing answer: Answer) -> [Int] {
        comparisons.indices.filter { round in
            comparisons[round].differences.contains { difference in
                difference.isFailure && difference.answer.label == answer.label
            }
        }
    }

    private var doubt: Objection? {
        let unasked = comparisons.flatMap(\.unasked).map(\.words).distinct
        guard !unasked.isEmpty, judged.record.holds else { return nil }
        return .unproven(.answers, "what the base has answered could not be asked again: \(unasked.inWords)")
    }

    /// Many pages of one folder share an entry, if all that the base has answered there has failed.
    private func entries(allowing failures: [AnswerDifference]) -> [String] {
        let failed = failures.map(\.answer.label)
        let others = Set(bases.flatMap(\.labels)).subtracting(failed)
        return failed.map { label in
            guard let site = label.prefixMatch(of: /\S+ page https?:\/\/[^\/]+/) else { return label }
            let folders = label[site.range.upperBound...].ranges(of: "/").map { label[..<$0.upperBound] }
            let shared = folders.first { folder in !others.contains { $0.hasPrefix(folder) } }
            guard let shared, failed.count(where: { $0.hasPrefix(shared) }) > Self.maxListedAnswers else {
                return label
            }
            return "\(shared)*"
        }.distinct
    }

    private var bases: [BaseAnswers] {
        [judged.record.answers, judged.record.logins].compactMap { $0?.base }
    }

    private func advice(on failures: [AnswerDifference]) -> String {
        let entries = entries(allowing: failures)
        if failures.contains(where: { $0.answer.kind == .login }) {
            return
                "Correct \(judged.record.subject). If the password is new on purpose, write it into `logins`."
        }
        guard judged.isChange else {
            let list = entries.map { "\"\($0)\"" }.joined(separator: ", ")
            return
                "Add what is missing to the section. Only if you mean this, add `mayDiffer: [\(list)]` to the case."
        }
        return "Correct the change. Only if you mean this, add \(entries.asMayDifferOptions)"
    }

    private func fill(_ verdict: inout Verdict) {
        for warning in warningsOnFirewalls + warnings { verdict.warn(warning) }
        for difference in differences {
            if let effect = effect(of: difference) { verdict.change?.insert(effect) }
        }
        if judged.record.holds { noteLimits(in: &verdict) }
    }

    private var udpServices: [String: [String]] {
        asked.base.udpServices(besides: asked.rounds[asked.rounds.count - 1].answers)
    }

    /// No question would notice if a new rule shut the clients of a UDP port out.
    private var warningsOnFirewalls: [String] {
        guard let survey = judged.record.survey else { return [] }
        return udpServices.sorted { $0.key < $1.key }.compactMap { machine, services in
            func rules(in survey: LabSurvey) -> [LabSurvey.Item] {
                survey.items(.firewall).filter { $0.place == machine && $0.count != 0 }
            }
            guard survey.readings.contains(where: { rules(in: $0.after) != rules(in: survey.before) }) else {
                return nil
            }
            return
                "The firewall of \(machine) has changed, and nobody asks the UDP ports of \(services.inWords). "
                + "Check that their clients still get through, or add a probe."
        }
    }

    /// Many answers that differ in the same way share one warning, so that they do not crowd out other warnings.
    private var warnings: [String] {
        let all = differences.filter { $0.weight == .warning && !isDeclared($0) }
        // Ports matter most, and errors in logs least.
        let doubtful =
            all.filter { $0.answer.kind == .port } + all.filter { ![.port, .error].contains($0.answer.kind) }
            + all.filter { $0.answer.kind == .error }
        let byDetail = Dictionary(grouping: doubtful, by: \.detail)
        return doubtful.compactMap { difference in
            let alike = byDetail[difference.detail, default: []]
            guard alike.count > Self.maxListedAnswers else { return "\(difference.sentence)." }
            guard difference.answer.label == alike[0].answer.label else { return nil }
            return "\(difference.sentence). The same is true of \(alike.count - 1) more."
        }
    }

    private func effect(of difference: AnswerDifference) -> Verdict.ChangeReport.Effect? {
        let answer = difference.answer
        if difference.isFailure {
            let isAllowedByUser = isDeclared(difference)
            return .init(isAllowedByUser ? .declared : .lost, answer.label, difference.detail)
        }
        // Leave two things out of the report on the change. The survey already reports ports that open or close.
        // And an error in a service's log is only a symptom, not something that the change has altered.
        if [.port, .error].contains(answer.kind) { return nil }
        return .init(.changed, answer.label, difference.detail)
    }

    private var tooLargeTables: [String] {
        guard bases.contains(where: \.hasReadPages), let before = judged.record.survey?.before else {
            return []
        }
        return TableValues.tooLarge(in: before)
    }

    private func noteLimits(in verdict: inout Verdict) {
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

extension Verdict.ChangeReport {
    mutating func insert(_ effect: Effect) {
        effects = (effects + [effect]).orderedByKind
    }
}

extension [Verdict.ChangeReport.Effect] {
    /// Effects of the same kind keep their order.
    var orderedByKind: Self {
        Element.Kind.allCases.flatMap { kind in
            filter { effect in effect.kind == kind }
        }
    }
}

extension [String] {
    /// These entries as `--may-differ` options, quoted for a shell.
    var asMayDifferOptions: String {
        let options = map { entry in
            let escaped = entry.replacing("'", with: #"'\''"#)
            return "--may-differ '\(escaped)'"
        }
        return options.joined(separator: " ")
    }
}
