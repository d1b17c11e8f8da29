import Evidence
import Foundation
import Testing

@testable import GameDay

struct GameDayMetricsTests {
    @Test func `a game day that fails keeps the time of the last pass`() throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).prom")
        defer { try? FileManager.default.removeItem(at: file) }
        func written(passing: Bool, at time: Double) throws -> String {
            var metrics = GameDayMetrics()
            metrics.hasPassed = passing
            metrics.cases = [("lab", "Restore", "the \"app\" is gone", nil)]
            try metrics.write(to: file, at: Date(timeIntervalSince1970: time))
            return try String(contentsOf: file, encoding: .utf8)
        }
        #expect(try !written(passing: false, at: 100).contains("last_success"))
        _ = try written(passing: true, at: 200)
        let lines = try written(passing: false, at: 300).split(separator: "\n").filter { !$0.hasPrefix("#") }
        #expect(
            lines == [
                "recovery_gameday_last_run_timestamp_seconds 300.0",
                "recovery_gameday_last_success_timestamp_seconds 200.0", "recovery_gameday_success 0.0",
                #"recovery_gameday_case_success{profile="lab",drill="Restore",case="the \"app\" is gone"} 0.0"#,
            ])
    }
}
