import DrillKit
import Foundation

/// The lab that is drilled, as the checkout's files describe it, so that listing its cases needs no VM.
struct ChosenProfile {
    static let current = ChosenProfile()
    static let checkout = URL(filePath: #filePath).appending(path: "../../../..").standardized

    /// What DRILL_PROFILE or `drillctl use` names, or else the default.
    let name: String

    /// The profile of the example that has a RECOVERY_MAP.md of its own.
    static let longhorn = "k3s-longhorn"
    var isLonghorn: Bool { name == Self.longhorn }

    private init() {
        let remembered = (try? Self.text(of: ".drill-profile"))?.trimmingCharacters(
            in: .whitespacesAndNewlines)
        let choices = [ProcessInfo.processInfo.environment["DRILL_PROFILE"], remembered]
        name = choices.compactMap(\.self).first { !$0.isEmpty } ?? "cluster"
    }

    /// Its cases in RECOVERY_MAP.md, which `drillctl map check` keeps equal to the profile's own.
    func cases() throws -> [DrillCase] {
        let map = isLonghorn ? "Examples/\(name)/RECOVERY_MAP.md" : "RECOVERY_MAP.md"
        let rows = try Self.text(of: map).split(whereSeparator: \.isNewline).map { line in
            Self.items(in: String(line).replacing("\\|", with: ""), between: "|")
        }
        // The table of waivers has four columns.
        let own = rows.filter { $0.count > 4 && $0[0] == name }
        guard !own.isEmpty else {
            throw Problem("RECOVERY_MAP.md has no profile `\(name)`; choose one with `drillctl use`")
        }
        return own.flatMap { row in
            Self.items(in: row[3], between: ";").map { DrillCase(drill: row[2], name: $0) }
        }
    }

    /// The keys under `gates` in its manifest that begin with a capital, as only the names of gates do.
    var gates: [String] {
        let manifest = (try? Self.text(of: "Fixtures/\(name)/profile.yml")) ?? ""
        let block =
            manifest.replacing(/#.*/, with: "").firstMatch(of: /(?m)^gates:.*(?:\n+ .*)*/)?.output ?? ""
        return block.matches(of: /([A-Z]\w+):/).map { String($0.1) }
    }

    /// `swift test` passes when a suite has no case, so a `--filter` that selects only such suites is an error.
    func refuseIfAskedFor(_ suite: String, advice: String = "drillctl use") throws {
        let words = CommandLine.arguments.flatMap { $0.split(separator: "=", maxSplits: 1).map(String.init) }
        let filters = zip(words, words.dropFirst()).compactMap { option, value in
            option == "--filter" ? try? Regex(value) : nil
        }
        let drills = try cases().map { isLonghorn ? "Longhorn/\($0.drill)" : $0.drill }
        let suites = (drills + gates).map { "Drills.\($0)/" }
        let selectsAnother = filters.contains { filter in suites.contains { $0.contains(filter) } }
        guard !filters.isEmpty, !selectsAnother else { return }
        throw Problem(
            "profile \(name) has no \(suite), so nothing would be drilled; choose another with `\(advice)`"
        )
    }

    private static func text(of path: String) throws -> String {
        try String(contentsOf: checkout.appending(path: path), encoding: .utf8)
    }

    private static func items(in text: String, between separator: Character) -> [String] {
        text.split(separator: separator).map { $0.trimmingCharacters(in: .whitespaces) }
    }
}
