import Evidence

/// Formats a decision as a JUnit file, with a test for each case of each drill, and one for the change itself.
enum JUnit {
    static func text(of decision: DecisionJSON) -> String {
        var suite = JUnitSuite("gate")
        if decision.decision == "cannot tell" {
            suite.add("the change", of: "gate", .error, reasons: decision.reasons)
        } else {
            suite.add(
                "the change", of: "gate", decision.reasons.isEmpty ? nil : .failure, reasons: decision.reasons
            )
        }
        for drill in decision.drills {
            for drillCase in drill.cases {
                let warnings = [drillCase.warning].compactMap(\.self) + (drillCase.warnings ?? [])
                let output = warnings.isEmpty ? nil : warnings.joined(separator: "\n")
                suite.add(
                    drillCase.name, of: "gate.\(drill.profile).\(drill.drill)",
                    drillCase.missing.isEmpty ? nil : .failure, reasons: drillCase.missing, output: output)
            }
        }
        return suite.text
    }
}
