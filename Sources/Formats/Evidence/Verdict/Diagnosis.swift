import Basics

/// Why a case has not passed, in the parts that a compiler would print.
package struct Diagnosis: Sendable {
    /// What is wrong, in one line.
    package let headline: String
    /// The runbook's line, and what was seen.
    package let details: [String]
    /// The worst things that are not as they were, or that could not be checked.
    package let differences: [String]
    package let next: String

    private static let mostDifferences = 5

    /// Returns nil if the case passed.
    package init?(_ verdict: Verdict) {
        guard verdict.result != .passed else { return nil }
        // A probe quotes the answer of a web server, whose error page only repeats its status.
        var own = (verdict.explanation ?? Explanation([verdict.reason])).map {
            $0.replacing(/(?i) <(!doctype|html)\b[^`]*/, with: "")
        }
        next = own.next ?? verdict.advice?.first ?? Self.usualStep(after: verdict)

        // The effects of a change are listed separately, by `EffectList`.
        let survey = verdict.change == nil ? verdict.survey : nil
        let found = (verdict.cause == .notSeen ? survey?.notSeen : survey?.differences) ?? []
        let more = found.count > Self.mostDifferences ? ["`drillctl report` lists more."] : []
        differences = found.prefix(Self.mostDifferences) + more
        if let count = survey?.factsInReason, !found.isEmpty {
            let words =
                verdict.cause == .notSeen
                ? "it is not known whether all data is restored" : "the lab is not as it was before the fault"
            own.facts = [words] + own.facts.dropFirst(count)
        }
        let facts = Self.namingCommandsOnce(own.lines)
        headline = facts[0]
        let place = verdict.section.map { "in the section \"\($0.title)\", which begins at line \($0.line)" }
        details = (verdict.steps.isEmpty ? [] : [place].compactMap(\.self)) + facts.dropFirst()
    }

    private static func namingCommandsOnce(_ lines: [String]) -> [String] {
        var seen: Set<Substring> = []
        return lines.map { line in
            line.replacing(/`[^`]*`/) {
                seen.insert($0.0).inserted || !$0.0.contains(" ") ? $0.0 : "the same command"
            }
        }
    }

    private static func usualStep(after verdict: Verdict) -> String {
        let keeping = "To enter the lab as it has failed, run the case again with KEEP=1."
        if verdict.change != nil, ![.start, .host, .cutOff].contains(verdict.cause) {
            return
                "\(verdict.result == .failed ? "Correct the change" : "Apply the change again"). \(keeping)"
        }
        return switch verdict.cause {
        case .start:
            "Run the case again on an idle host. If it still cannot begin, look at the lab with `drillctl up`."
        case .fault, .notConfirmed: "Check the `inject` and `confirm` of the case. \(keeping)"
        case .section: "Correct this step of the runbook. \(keeping)"
        case .health, .faultRemains, .survey, .backup, .answers:
            "Add what is missing to the section. \(keeping)"
        case .ledger: "Check which backup the section restores. `drillctl report` shows each lost write."
        case .restart: "Make the section's changes permanent, for example with `systemctl enable`."
        case .budget: "Make the section faster, or raise its budget in RECOVERY_MAP.md."
        case .host, .cutOff: "Run the case again."
        case .notSeen, .check, .memoryLimit, .leftBehind, .noOldData, .notApplied, .login, .outage, nil:
            "Run `drillctl report` for the details."
        }
    }
}
