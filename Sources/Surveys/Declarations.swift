import Foundation

/// Labels of items, with `*` for any text, as in a case's `mayDiffer`.
struct Declarations: Sendable {
    let patterns: [String]

    /// Whether they name an item; a database or a folder is named with all that is in it.
    func cover(_ item: LabSurvey.Item) -> Bool {
        guard !patterns.isEmpty else { return false }
        return cover(item.label) || item.parentID.map(cover) == true
            || (item.kind.isInFolder
                && patterns.contains { fnmatch("\($0)/*", "\(item.place): folder \(item.name)", 0) == 0 })
    }

    func cover(_ label: String) -> Bool { patterns.contains { $0 == label || fnmatch($0, label, 0) == 0 } }

    /// The line of a case that has these, and allows some findings too.
    ///
    /// Many findings in one folder or database are allowed by its name.
    func line(adding findings: [SurveyComparison.Finding]) -> String {
        let counts = Dictionary(grouping: findings, by: \.item.parentID).mapValues(\.count)
        var seen: Set<String> = []
        let entries = findings.flatMap { one in
            one.item.parentID.flatMap { counts[$0, default: 0] > 4 ? [$0] : nil } ?? one.declarations
        }
        let all = (patterns + entries).filter { seen.insert($0).inserted }
        return "mayDiffer: [\(all.map(Self.quoted).joined(separator: ", "))]"
    }

    static func quoted(_ label: String) -> String {
        "\"\(label.replacing("\\", with: "\\\\").replacing("\"", with: "\\\""))\""
    }
}
