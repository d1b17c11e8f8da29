import Basics
package import Findings
import Foundation

/// The tables that are empty in the lab, and so cannot show what a migration does to old rows.
package struct EmptyTables {
    /// A table in which the change could refuse or lose the rows of production.
    package struct Untried {
        package let table: LabSurvey.Item
        /// Such as `the change adds a unique index`.
        package let words: String
        let onlyUpdates: Bool

        package func entries(among declared: Declarations) -> [String] {
            declared.covering(table) + (onlyUpdates ? declared.covering(.values, of: table) : [])
        }
    }

    private let tables: [LabSurvey.Item]
    /// For each of them by its id, what each later survey has.
    private let later: [String: [LabSurvey.Item]]
    private let churn: Churn

    /// - Parameter churn: Has the statements that the base runs by itself, such as the clean-up of its sessions.
    package init(of kept: KeptData, in surveys: [LabSurvey], churn: Churn) {
        let all = kept.data.contents.filter(\.isTableOfTheUser)
        let tables = all.filter { table in
            guard table.count == nil else { return table.count == 0 }
            let partitions = all.filter {
                $0.parentID == table.parentID && $0.partitionOf?.contains(table.name) == true
            }
            return !partitions.isEmpty && partitions.allSatisfy { ($0.count ?? 0) == 0 }
        }
        let byID = Dictionary(grouping: surveys.flatMap { $0.items(.table) }, by: \.id)
        later = Dictionary(tables.map { ($0.id, byID[kept.moves[$0.id]?.id ?? $0.id] ?? []) }) { first, _ in
            first
        }
        self.tables = tables
        self.churn = churn
    }

    /// Whether a server has run a statement on one of them that a longer quiet run may show in the base too.
    package var haveNewStatements: Bool { tables.contains { !newVerbs(on: $0).isEmpty } }

    /// - Parameter files: What ``overwrittenTables(in:besides:)`` has found.
    package func untried(files: [String: String]) -> [Untried] {
        tables.compactMap { table in
            let versions = later[table.id] ?? []
            // The parent of a partition has the same rules.
            let altered = versions.filter { $0.partitionOf == nil }
                .flatMap { AlteredTable(from: table, to: $0, beside: []).risksToOldRows }
            let risks = (altered + newVerbs(on: table).map { "runs \($0) on it" }).distinct
            if !risks.isEmpty {
                let onlyUpdates = altered.isEmpty && newVerbs(on: table) == ["UPDATE"]
                return Untried(table: table, words: "the change \(risks.inWords)", onlyUpdates: onlyUpdates)
            }
            guard versions.first?.statements == nil, let file = files[Self.bareName(table.name)] else {
                return nil
            }
            return Untried(table: table, words: "\(file) deletes or overwrites in it", onlyUpdates: false)
        }
    }

    /// The labels of the databases with such tables on which the change may have run a migration.
    package func migratedDatabases(after effects: [Effect], files: [String: String]) -> Set<String> {
        let altered = Set((effects.map(\.item) + untried(files: files).map(\.table)).compactMap(\.parentID))
        let touchesSQL = effects.contains { $0.item.name.hasSuffix(".sql") }
        return Set(tables.compactMap(\.parentID).filter { touchesSQL || altered.contains($0) })
    }

    private func newVerbs(on table: LabSurvey.Item) -> [String] {
        let ran = (later[table.id] ?? []).flatMap { $0.statements ?? [:] }
        let new = ran.filter {
            table.statements?[$0.key] == nil && churn.statements?.contains($0.key) != true
        }
        return Set(new.map(\.value)).sorted()
    }
}

// SQLite has no server that could tell its statements, so there the changed files are all that is known.
extension EmptyTables {
    /// Finds the tables in which new statements delete or update, and gives each one's file by its name.
    ///
    /// - Parameter files: The new text of each changed file, by its path.
    package static func overwrittenTables(in files: [String: String], besides oldTexts: [String]) -> [String:
        String]
    {
        let known = Set(oldTexts.flatMap(statements).map(\.text))
        let found = files.sorted(by: <).flatMap { path, text in
            statements(in: text).filter { !known.contains($0.text) }.map { ($0.table, path) }
        }
        return Dictionary(found) { first, _ in first }
    }

    private static let statement = try? NSRegularExpression(
        pattern:
            #"(?im)^(?!\s*(?:--|#|//)).*?\b(?:delete\s+from|update(?=[^;]{0,200}?\sset\s))\s+([\w."`\\]+)([^;\n]*)"#
    )

    /// A statement with a placeholder is left out, since an app runs it for the rows of one request.
    private static func statements(in text: String) -> [(table: String, text: String)] {
        let code = NSString(string: text)
        return (statement?.matches(in: text, range: NSRange(0..<code.length)) ?? []).compactMap { match in
            let table = code.substring(with: match.range(at: 1))
            let rest = code.substring(with: match.range(at: 2))
            return rest.contains(/[=(,<>]\s*(\?|%s|%\(\w+\)s|\$\d|:\w)/)
                ? nil : (bareName(table), table + rest)
        }
    }

    /// Without its schema and its quotes.
    private static func bareName(_ table: String) -> String {
        String(table.split(separator: ".").last ?? "").filter { !"\"`\\".contains($0) }.lowercased()
    }
}
