import Basics
import Evidence
import Questions
import Surveys

/// Decides whether all that worked in the base still works, and all that was refused there is still refused.
struct AnswersCheck: Check {
    /// So many lost answers are named in a reason, and a port with more is declared as a whole.
    private static let few = 4

    private let judged: JudgedCase
    private let asked: AnswersRecord
    /// One for each round.
    private let comparisons: [AnswerComparison]

    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let asked = judged.record.answers, !asked.rounds.isEmpty else { return CheckResult() }
        let comparisons = asked.rounds.map { AnswerComparison(of: $0.answers, with: asked.base) }
        let check = AnswersCheck(judged: judged, asked: asked, comparisons: comparisons)
        check.fill(&verdict)
        return CheckResult(
            name: "answers", objections: [check.failure, check.doubt].compactMap(\.self),
            success: check.success,
            usedDeclarations: check.differences.flatMap { $0.entries(among: judged.declarations) },
            isEnforced: judged.isEnforced && judged.record.rules?.accountsForDamage == true)
    }

    /// Those of all rounds, each once; in a lab that is not healthy, lost answers would only repeat that.
    private var differences: [AnswerDifference] {
        var found: [AnswerDifference] = []
        for comparison in comparisons {
            found += comparison.differences.filter { new in
                !found.contains { $0.answer.label == new.answer.label && $0.weight == new.weight }
            }
        }
        found.removeAll { $0.answer.kind == .error && !lasts($0.answer) }
        return found.filter { judged.record.holds || $0.weight == .opened }
    }

    /// Whether an error is in each round, since a service may log one after one start and not after the next.
    ///
    /// The base is watched only briefly. So for a service that logs errors there too, a single round is not enough.
    private func lasts(_ error: Answer) -> Bool {
        let isEnough = asked.rounds.count > 1 || !asked.base.hasErrors(in: error.label)
        return isEnough && asked.rounds.allSatisfy { $0.answers.has(error) }
    }

    private func isDeclared(_ difference: AnswerDifference) -> Bool {
        !difference.entries(among: judged.declarations).isEmpty
    }

    private var success: String? {
        guard judged.record.holds else { return nil }
        let summary = asked.base.summary
        return summary.isEmpty
            ? "the base has nothing that could be asked" : "asked before and after: \(summary)"
    }

    private var failure: Objection? {
        let failures = differences.filter { $0.isFailure && !isDeclared($0) }
        guard let first = failures.first else { return nil }
        var facts = failures.prefix(Self.few).map(\.sentence)
        if failures.count > Self.few { facts.append("\(failures.count - Self.few) more answers differ") }
        let failedRounds = comparisons.indices.filter { round in
            comparisons[round].differences.contains { $0.isFailure && $0.answer.label == first.answer.label }
        }
        if failedRounds.last != comparisons.indices.last {
            facts.append("a reboot puts that right, so the change may lack a restart")
        }
        // A busy host explains a missing answer, but not a wrong one.
        let areSilent = failures.allSatisfy { $0.answer.outcome == .silent }
        return Objection.failed(
            .answers, Explanation(facts, next: advice(on: failures)),
            after: areSilent ? asked.rounds[failedRounds[0]].wait : nil
        ).led(by: failedRounds[0] > 0 ? "after the jobs and a boot, " : "")
    }

    private var doubt: Objection? {
        let unasked = comparisons.flatMap(\.unasked).map(\.words).distinct
        guard !unasked.isEmpty, judged.record.holds else { return nil }
        return .unproven(.answers, "what the base has answered could not be asked again: \(unasked.inWords)")
    }

    private func advice(on failures: [AnswerDifference]) -> String {
        let entries = failures.map { failure in
            let atSamePort = failures.count { $0.answer.portLabel == failure.answer.portLabel }
            guard failure.weight == .lost, atSamePort > Self.few, let port = failure.answer.portLabel else {
                return failure.answer.label
            }
            return port
        }.distinct
        guard judged.isChange else {
            let list = entries.map { "\"\($0)\"" }.joined(separator: ", ")
            return
                "Add what is missing to the section. Only if you mean this, add `mayDiffer: [\(list)]` to the case."
        }
        return "Correct the change. Only if you mean this, add \(entries.asMayDifferOptions)"
    }

    private func fill(_ verdict: inout Verdict) {
        for difference in differences {
            if difference.weight == .warning, !isDeclared(difference) {
                verdict.warn("\(difference.sentence).")
            }
            let failing: Verdict.ChangeReport.Effect.Kind = isDeclared(difference) ? .declared : .lost
            // The survey lists the ports that open and close, and a line of a log is no effect.
            guard difference.isFailure || ![.port, .error].contains(difference.answer.kind) else { continue }
            verdict.change?.insert(
                .init(difference.isFailure ? failing : .changed, difference.answer.label, difference.detail))
        }
        guard judged.record.holds else { return }
        let limits = [
            "Only the port of these services was asked": asked.base.knownOnlyByPort,
            "These answers vary by themselves, and were not compared": asked.base.varying,
            "These could not be asked, even before \(judged.record.event)": asked.base.unasked.map(\.words),
        ]
        for (words, names) in limits.sorted(by: { $0.key < $1.key }) where !names.isEmpty {
            verdict.noteOnce("\(words): \(names.inWords).")
        }
        if judged.isChange, asked.rounds[0].isAfterBoot {
            verdict.noteOnce("The lab was asked only after its reboot, since asking it may change its data.")
        }
    }
}

extension Verdict.ChangeReport {
    /// Adds an effect after those of its kind.
    mutating func insert(_ effect: Effect) {
        let all = effects + [effect]
        effects = Effect.Kind.allCases.flatMap { kind in all.filter { $0.kind == kind } }
    }
}

extension [String] {
    /// These entries as a shell takes them.
    var asMayDifferOptions: String {
        map { "--may-differ '\($0.replacing("'", with: #"'\''"#))'" }.joined(separator: " ")
    }
}
