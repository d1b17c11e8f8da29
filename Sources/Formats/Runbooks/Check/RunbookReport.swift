import Foundation

/// Findings as text for a terminal, or as JSON.
package enum RunbookReport {
    /// Each section's steps, what is not run and the findings, and the count at the end.
    package static func text(_ findings: [SectionFinding]) -> String {
        let sections = findings.filter { $0.part != .settings }
        let drillable = sections.filter(\.isDrillable)
        let partial = drillable.count(where: \.isPartial)
        let count =
            "\(sections.count.counted("section")), \(drillable.count - partial) drillable"
            + (partial > 0 ? ", \(partial) only in part" : "")
        let proviso = sections.count < findings.count ? " once the settings are corrected" : ""
        return (findings.flatMap { SectionPlan(section: $0).lines } + [count + proviso]).map { $0 + "\n" }
            .joined()
    }

    /// One object with `sections`, and with `notChecked`, the sentences about what could not be checked.
    package static func json(_ findings: [SectionFinding], notChecked: [String]) throws -> String {
        func orNull(_ text: String?) -> Any { text ?? NSNull() }
        let sections = findings.map { section -> [String: Any] in
            [
                "file": section.file, "title": section.title, "line": section.line, "drills": section.drills,
                "drillable": section.isDrillable, "demands": section.demands,
                "partial": section.isPartial, "notPlayed": section.findings.count { $0.omission != nil },
                "steps": section.steps.map { step -> [String: Any] in
                    [
                        "line": step.position, "script": step.block?.script ?? "", "host": orNull(step.host),
                        "user": orNull(step.logins.last?.user), "manual": step.role == .human,
                        "program": orNull(step.input?.program),
                    ]
                },
                "findings": section.findings.map { finding -> [String: Any] in
                    [
                        "line": finding.line, "kind": finding.kind.rawValue, "message": finding.message,
                        "note": finding.isNote,
                    ]
                },
            ]
        }
        let data = try JSONSerialization.data(
            withJSONObject: ["sections": sections, "notChecked": notChecked] as [String: Any],
            options: [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes])
        return String(decoding: data, as: UTF8.self) + "\n"
    }
}
