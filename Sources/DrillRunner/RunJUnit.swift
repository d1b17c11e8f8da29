import Evidence
import Foundation

/// A run as a JUnit file, with one test for each case; an unproven case is an error.
struct RunJUnit {
    private struct Test {
        let drill: String
        let name: String
        var seconds = 0.0
        /// The element that says why it has not passed.
        let outcome: String?
        let reason: String
    }

    private let profile: String
    private let tests: [Test]

    /// - Parameter missing: The cases that should have a verdict and have none.
    init(_ list: VerdictList, of profile: String, missing: [(drill: String, name: String)]) {
        let judged = list.verdicts.map { verdict in
            Test(
                drill: verdict.drill, name: verdict.case,
                seconds: verdict.finished?.date.timeIntervalSince(verdict.started.date) ?? 0,
                outcome: verdict.result == .passed ? nil : verdict.result == .failed ? "failure" : "error",
                reason: verdict.reason)
        }
        let skipped = list.skipped.map {
            Test(drill: $0.drill, name: $0.case, outcome: "skipped", reason: "run it with: \($0.command)")
        }
        self.profile = profile
        tests =
            judged + skipped
            + missing.map { Test(drill: $0, name: $1, outcome: "error", reason: "no verdict") }
    }

    func write(into folder: URL) throws {
        func count(_ outcome: String) -> Int { tests.count { $0.outcome == outcome } }
        let text = """
            <?xml version="1.0" encoding="UTF-8"?>
            <testsuite name=\(Self.quoted(profile)) tests="\(tests.count)" failures="\(count("failure"))" \
            errors="\(count("error"))" skipped="\(count("skipped"))">
            \(tests.map(element).joined(separator: "\n"))
            </testsuite>

            """
        try Data(text.utf8).write(to: folder.appending(path: "junit.xml"), options: .atomic)
    }

    private func element(of test: Test) -> String {
        let names = "classname=\(Self.quoted("\(profile).\(test.drill)")) name=\(Self.quoted(test.name))"
        let body = test.outcome.map { "<\($0) message=\(Self.quoted(test.reason))/>" } ?? ""
        return "  <testcase \(names) time=\"\(String(format: "%.1f", test.seconds))\">\(body)</testcase>"
    }

    private static func quoted(_ text: String) -> String {
        "\""
            + text.withoutControls.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(
                "\"", with: "&quot;") + "\""
    }
}
