import Foundation

/// The form of DKIM and DMARC records: `name=value` pairs between semicolons (RFC 6376, 3.2).
struct TagList {
    /// The names in their order.
    private(set) var names: [String] = []
    private(set) var problems: [RecordProblem] = []
    private var values: [String: String] = [:]

    init(_ text: String) {
        let parts = text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
        for part in parts where !part.isEmpty {
            guard let tag = part.wholeMatch(of: /(?<name>[A-Za-z][A-Za-z0-9_]*)\s*=\s*(?<value>[!-~\s]*)/)
            else {
                problems.append(RecordProblem("a part is not of the form `name=value`", part))
                continue
            }
            let name = String(tag.name)
            if names.contains(name) { problems.append(RecordProblem("a tag is there twice", name)) }
            names.append(name)
            values[name] = String(tag.value)
        }
    }

    subscript(name: String) -> String? { values[name] }

    /// The items of a tag whose value is a list; nil if the tag is missing.
    func items(of name: String, between separator: String) -> [String]? {
        values[name]?.components(separatedBy: separator).map { $0.trimmingCharacters(in: .whitespaces) }
    }
}
