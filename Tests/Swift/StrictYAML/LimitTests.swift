import Foundation
import StrictYAML
import Testing

struct LimitTests {
    private static let repeats = "aliases repeat more than the limit of 50000 values or 16 MB"
    private static let deep = "this is nested deeper than the limit of 100 levels"

    /// Each level is a list of ten aliases of the level before it.
    private static func aliases(_ levels: Int) -> String {
        "a0: &a0 x\n"
            + (0..<levels).map { "a\($0 + 1): &a\($0 + 1) [\(String(repeating: "*a\($0), ", count: 10))]\n" }
            .joined()
    }

    private static func nested(_ levels: Int) -> String {
        String(repeating: "[", count: levels) + String(repeating: "]", count: levels)
    }

    private static let excessive: [String: (text: String, start: String)] = [
        "aliases": (aliases(9), "6: \(repeats)"),
        "an alias as a key": (aliases(9) + "? *a9\n: x\n", "6: \(repeats)"),
        "aliases of a long text": (
            "a: &a \(String(repeating: "x", count: 1 << 20))\nb: [\(String(repeating: "*a, ", count: 20))]\n",
            "2: \(repeats)"
        ),
        "an alias of its own mapping": (
            "a: 1\nb: &b {again: *b}\n", "2: the alias `*b` is inside its own anchor"
        ),
        "nesting": (nested(100_000), "1: \(deep)"),
        "nesting by aliases": ((0..<200).map { "- &a\($0 + 1) [*a\($0)]\n" }.joined(), "100: \(deep)"),
        "values": (
            String(repeating: "- 1\n", count: 200_000),
            "200000: this document has more than the limit of 200000"
        ),
        "size": (String(repeating: "#", count: 16 << 20 + 1), " this file is larger than the limit of 16 MB"),
    ]

    @Test(arguments: excessive.keys.sorted())
    func aTextPastALimitIsRefusedWithItsLine(name: String) throws {
        let (text, start) = try #require(Self.excessive[name])
        let error = #expect(throws: YAMLError.self) { try YAMLNode(parsing: text, file: "a.yml") }
        #expect(error?.description.hasPrefix("a.yml:\(start)") == true, "\(error?.description ?? "")")
    }

    @Test func aTextAtTheLimitsIsRead() throws {
        let root = try YAMLNode(parsing: Self.aliases(4) + "deep: " + Self.nested(99), file: "a.yml")
        #expect(root.leaves.count == 11_111)
    }

    @Test func aNoBreakSpaceDoesNotHideAliases() throws {
        let text =
            Self.aliases(9).replacing("&", with: "\u{A0}&").replacing("*", with: "\u{A0}*") + "? \u{A0}*a9\n"
        #expect(try YAMLNode(parsing: text, file: "a.yml").isMapping)
    }

    @Test func aFileWithoutAnEndIsRefused() {
        let error = #expect(throws: YAMLError.self) { try YAMLNode(contentsOf: "/dev/zero") }
        #expect(error?.message.contains("limit of 16 MB") == true)
    }
}
