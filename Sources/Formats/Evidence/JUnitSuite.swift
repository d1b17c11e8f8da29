import Basics
import Foundation

/// Some tests as a JUnit file, which every CI can show.
package struct JUnitSuite {
    /// Why a test has not passed; the raw value is the name of the XML element.
    package enum Outcome: String { case failure, error, skipped }

    private let name: String
    private var tests: [(outcome: Outcome?, element: String)] = []

    package init(_ name: String) { self.name = name }

    /// Adds a test; it has passed if `outcome` is nil.
    ///
    /// - Parameter reasons: The first becomes the element's `message`, and all of them become its text.
    package mutating func add(
        _ test: String, of group: String, _ outcome: Outcome?, reasons: [String], seconds: Double? = nil,
        output: String? = nil
    ) {
        let time = seconds.map { String(format: " time=\"%.1f\"", $0) } ?? ""
        let head = "  <testcase classname=\"\(Self.escaped(group))\" name=\"\(Self.escaped(test))\"\(time)"
        let reasons = reasons.map(\.withoutQuotes.withoutSecrets)
        let first = Self.escaped(reasons.first ?? "")
        let all = Self.escaped(reasons.joined(separator: "\n"))
        let body =
            (outcome.map { "<\($0) message=\"\(first)\">\(all)</\($0)>" } ?? "")
            + (output.map { "<system-out>\(Self.escaped($0.withoutSecrets))</system-out>" } ?? "")
        tests.append((outcome, head + (body.isEmpty ? "/>" : ">\(body)</testcase>")))
    }

    /// The file's content.
    package var text: String {
        func count(_ outcome: Outcome) -> Int { tests.count { $0.outcome == outcome } }
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <testsuite name="\(Self.escaped(name))" tests="\(tests.count)" failures="\(count(.failure))" \
            errors="\(count(.error))" skipped="\(count(.skipped))">
            \(tests.map(\.element).joined(separator: "\n"))
            </testsuite>

            """
    }

    /// Works on scalars, because a `<` with a combining accent is another character to Swift, but not to XML.
    private static func escaped(_ text: String) -> String {
        text.withoutEscapes.unicodeScalars.reduce(into: "") { safe, scalar in
            switch scalar {
            case "&": safe += "&amp;"
            case "<": safe += "&lt;"
            case ">": safe += "&gt;"
            case "\"": safe += "&quot;"
            // Besides the control characters, XML 1.0 forbids only these.
            case "\u{FFFE}", "\u{FFFF}": safe += "\u{FFFD}"
            default: safe.unicodeScalars.append(scalar)
            }
        }
    }
}
