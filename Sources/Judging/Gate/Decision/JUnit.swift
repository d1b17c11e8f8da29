import Evidence

/// Formats a decision as a JUnit file, with a test for each case of each drill, and one for the change itself.
enum JUnit {
    static func text(of report: DecisionJSON) -> String {
        var suite = JUnitSuite("gate")
        suite.add("the change", of: "gate", outcomeOfChange(in: report), reasons: report.reasons)
        for drill in report.drills {
            for drillCase in drill.cases {
                let hasPassed = drillCase.missing.isEmpty
                suite.add(
                    drillCase.name, of: "gate.\(drill.profile).\(drill.drill)", hasPassed ? nil : .failure,
                    reasons: drillCase.missing, output: warningText(of: drillCase))
            }
        }
        return suite.text
    }

    /// Returns nil if the test has passed.
    private static func outcomeOfChange(in report: DecisionJSON) -> JUnitSuite.Outcome? {
        if report.decision == "cannot tell" { return .error }
        return report.reasons.isEmpty ? nil : .failure
    }

    private static func warningText(of drillCase: DecisionJSON.Drill.Case) -> String? {
        var lines: [String] = []
        if let earlierFailures = drillCase.warning { lines.append(earlierFailures) }
        lines += drillCase.warnings ?? []
        return lines.isEmpty ? nil : lines.joined(separator: "\n")
    }
}
