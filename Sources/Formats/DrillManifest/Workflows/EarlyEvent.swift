import Foundation
import StrictYAML

/// An event that starts a workflow for a change which is not merged.
struct EarlyEvent {
    let name: String
    /// The names of the branch that changes are merged into.
    private let bases: Set<String>

    static func all(in workflow: YAMLMapping, base: String) -> [EarlyEvent] {
        guard let events = workflow["on"] else { return [] }
        let bases: Set = [base, "main", "master"]
        let names = ((try? events.entries().map(\.key)) ?? events.texts).filter { name in
            guard name == "push" else { return name.hasPrefix("pull_request") || name == "merge_group" }
            let filter = try? events.anyMapping()[name]?.anyMapping()
            if let branches = filter?["branches"]?.texts { return !bases.isSuperset(of: branches) }
            let isOnlyForTags = filter?["tags"] != nil || filter?["tags-ignore"] != nil
            return !isOnlyForTags || filter?["branches-ignore"] != nil
        }
        return names.map { EarlyEvent(name: $0, bases: bases) }
    }

    /// Whether the `if` of a job or a step may be true for this event.
    func passes(_ condition: YAMLNode?) -> Bool {
        guard let text = try? condition?.string() else { return true }
        let plain = text.filter { !$0.isWhitespace }.replacing("${{", with: "").replacing("}}", with: "")
        return !isFalse(plain[...], depth: 0)
    }

    /// An expression that is not understood may be true.
    private func isFalse(_ expression: Substring, depth: Int) -> Bool {
        guard depth < 10 else { return false }
        let alternatives = Self.operands(of: "|", in: expression)
        if alternatives.count > 1 { return alternatives.allSatisfy { isFalse($0, depth: depth + 1) } }
        let conditions = Self.operands(of: "&", in: expression)
        if conditions.count > 1 { return conditions.contains { isFalse($0, depth: depth + 1) } }
        if expression.hasPrefix("("), expression.hasSuffix(")") {
            return isFalse(expression.dropFirst().dropLast(), depth: depth + 1)
        }
        return isFalse(comparison: expression.replacing("gitea.", with: "github."))
    }

    private func isFalse(comparison: Substring) -> Bool {
        if let event = comparison.wholeMatch(of: /github\.event_name([=!]=)'(\w+)'/) {
            return (event.2 == name) != (event.1 == "==")
        }
        let afterMerge = [
            "false", "github.event.pull_request.merged", "github.event.pull_request.merged==true",
        ]
        if afterMerge.contains(String(comparison)) { return true }
        if comparison.hasPrefix("startsWith(github.ref,'refs/tags") || comparison == "github.ref_type=='tag'"
        {
            return true
        }
        // With this event, `ref` is the base branch even before the merge.
        guard name != "pull_request_target" else { return false }
        let onBase = bases.flatMap { ["github.ref=='refs/heads/\($0)'", "github.ref_name=='\($0)'"] }
        return onBase.contains(String(comparison))
            || comparison == "github.ref_name==github.event.repository.default_branch"
    }

    /// Splits an expression at each `||` or `&&` that is outside all brackets.
    private static func operands(of sign: Character, in expression: Substring) -> [Substring] {
        var depth = 0
        return expression.split { character in
            if character == "(" { depth += 1 }
            if character == ")" { depth -= 1 }
            return character == sign && depth == 0
        }
    }
}
