import Basics

/// The result of checking a plan against the rules; its only values from the plan are non-sensitive DNS records.
package struct PlanReview: Sendable {
    /// A rule that a change can break.
    package enum Rule: String, Sendable, Encodable, CaseIterable {
        case protected, data, zone, mail
    }

    /// Why a change breaks a rule.
    package struct Refusal: Sendable, Encodable {
        let rule: Rule
        let reason: String
    }

    /// The DNS record that a change touches.
    package struct Record: Sendable, Encodable {
        let name: String
        let type: String
        let mail: MailRole?
    }

    /// One resource that the plan does something to.
    package struct ReviewedResource: Sendable, Encodable, CustomStringConvertible {
        package let action: PlannedAction
        package let address: String
        let record: Record?
        let refusals: [Refusal]
        /// The `--may-differ` entry that would allow the change, if it removes a mail record or deletes an object.
        let entry: String?
        /// Whether ``entry`` was given.
        package let isDeclared: Bool

        private enum CodingKeys: CodingKey { case action, address, record, refusals, entry }

        /// Whether it breaks a rule.
        package var isRefused: Bool { !refusals.isEmpty }

        /// The action, the resource, and why that is refused.
        package var description: String { description(with: refusals) }

        func description(with refusals: [Refusal]) -> String {
            let role = record?.mail.map { ", mail: \($0.rawValue)" } ?? ""
            let subject = "\(action) \(address)" + (record.map { " (\($0.type) \($0.name)\(role))" } ?? "")
            return refusals.isEmpty
                ? subject : "\(subject): \(refusals.map(\.reason).joined(separator: ", and "))"
        }
    }

    /// The changes, in the plan's order.
    package let changes: [ReviewedResource]
    /// What is wrong or doubtful in the zone after the changes.
    package let findings: [DNSFinding]
    /// The patterns of protected resources that match nothing in the plan.
    package let unmatched: [String]
    /// The entries of `--may-differ` that have allowed something.
    package let usedDeclarations: [String]
    /// Notes for the reader on how the plan was interpreted.
    package let notes: [String]
    /// The old and new forms of the changed records; an approval is bound to them.
    let changedRecords: [String]

    /// How many changes and findings are refused.
    package var refusedCount: Int {
        changes.count(where: \.isRefused) + findings.count { $0.result == .refused }
    }

    /// Whether nothing is refused.
    package var passes: Bool { refusedCount == 0 }

    /// The `--may-differ` options that would allow what is refused; nil if there are none, or if the zone would break.
    package var declaration: String? {
        let refused = findings.filter { $0.result == .refused }
        let entries = changes.filter { !$0.isDeclared }.compactMap(\.entry) + refused.map(\.entry)
        guard !entries.isEmpty, refused.allSatisfy({ $0.kind == .risk }) else { return nil }
        return entries.distinct.map { "--may-differ '\($0.replacing("'", with: #"'\''"#))'" }.joined(
            separator: " ")
    }

    /// The number of changes of each kind, such as `1 to create, 2 to delete`.
    package var summary: String {
        let counts = PlannedAction.allCases.compactMap { action in
            let count = changes.count { $0.action == action }
            return count == 0 ? nil : "\(count) to \(action)"
        }
        return counts.isEmpty ? "no changes" : counts.joined(separator: ", ")
    }

    /// Describes each change that breaks a rule, with only that rule's reason.
    func breaches(of rule: Rule) -> [String] {
        changes.compactMap { change in
            let refusals = change.refusals.filter { $0.rule == rule }
            return refusals.isEmpty ? nil : change.description(with: refusals)
        }
    }
}
