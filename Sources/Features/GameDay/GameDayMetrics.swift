import Basics
package import Evidence
package import Foundation

/// The results of a game day in Prometheus's text format, for node_exporter's textfile collector.
package struct GameDayMetrics: Sendable {
    private struct Metric {
        let name: String
        let help: String
        let samples: [(labels: KeyValuePairs<String, String>, value: Double)]

        var lines: [String] {
            guard !samples.isEmpty else { return [] }
            let lines = samples.map { labels, value in
                let pairs = labels.map { name, text in
                    let escaped = text.replacing("\\", with: #"\\"#).replacing("\"", with: #"\""#).replacing(
                        "\n", with: #"\n"#)
                    return "\(name)=\"\(escaped)\""
                }
                return "\(name)\(pairs.isEmpty ? "" : "{\(pairs.joined(separator: ","))}") \(value)"
            }
            return ["# HELP \(name) \(help)", "# TYPE \(name) gauge"] + lines
        }
    }

    private static let lastPass = "recovery_gameday_last_success_timestamp_seconds"

    /// The cases that were to run, each with its verdict; nil for one that has none.
    package var cases: [(profile: String, drill: String, name: String, verdict: Verdict?)] = []
    package var data: [DataTable] = []
    package var hasPassed = false

    package init() {}

    /// Replaces the file at once, since a collector may read it at any time; it keeps the time of the last pass.
    package func write(to file: URL, at now: Date = .now) throws {
        let earlier = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
        let passed = earlier.split(separator: "\n").first { $0.hasPrefix("\(Self.lastPass) ") }
            .flatMap { Double($0.dropFirst(Self.lastPass.count + 1)) }
        let time = now.timeIntervalSince1970.rounded()
        let lines = metrics(at: time, lastPass: hasPassed ? time : passed).flatMap(\.lines)
        try FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: file, options: .atomic)
    }

    private func metrics(at time: Double, lastPass: Double?) -> [Metric] {
        func ofCases(_ value: (Verdict?) -> Double?) -> [(KeyValuePairs<String, String>, Double)] {
            cases.compactMap { one in
                value(one.verdict).map {
                    (["profile": one.profile, "drill": one.drill, "case": one.name], $0)
                }
            }
        }
        return [
            Metric(
                name: "recovery_gameday_last_run_timestamp_seconds", help: "When the last game day ended.",
                samples: [([:], time)]),
            Metric(
                name: Self.lastPass, help: "When a game day last passed.",
                samples: [lastPass].compactMap(\.self).map { ([:], $0) }),
            Metric(
                name: "recovery_gameday_success", help: "Whether the last game day passed.",
                samples: [([:], hasPassed ? 1 : 0)]),
            Metric(
                name: "recovery_gameday_case_success", help: "Whether a case passed.",
                samples: ofCases { $0?.result == .passed ? 1 : 0 }),
            Metric(
                name: "recovery_gameday_case_recovery_seconds", help: "How long the recovery of a case took.",
                samples: ofCases { $0?.recoverySeconds }),
            Metric(
                name: "recovery_gameday_backup_gaps", help: "The gaps in the backups that are not accepted.",
                samples: data.filter(\.isKnown).map {
                    (["profile": $0.profile], Double($0.rows.count(where: \.isOpenGap)))
                }),
        ]
    }
}
