import Basics
import Foundation

/// The tables that are empty in the lab, and so cannot show what a migration does to old rows.
package struct EmptyTables {
    package struct Overwritten {
        package let table: LabSurvey.Item
        /// The changed file with the statement.
        package let file: String
    }

    /// Those in which a new statement of the change deletes or overwrites.
    package let overwritten: [Overwritten]
    /// The labels of the databases with such tables on which the change may have run a migration.
    package let migratedDatabases: Set<String>

    /// - Parameter statements: What ``overwrittenTables(in:besides:)`` has found.
    package init(in data: DataItems, after effects: [Effect], statements: [String: String]) {
        let empty = data.contents.filter { $0.isTableOfTheUser && $0.count == 0 }
        overwritten = empty.compactMap { table in
            statements[Self.bareName(table.name)].map { Overwritten(table: table, file: $0) }
        }
        let altered = Set(effects.compactMap(\.item.parentID) + overwritten.compactMap(\.table.parentID))
        let touchesSQL = effects.contains { $0.item.name.hasSuffix(".sql") }
        migratedDatabases = Set(empty.compactMap(\.parentID).filter { touchesSQL || altered.contains($0) })
    }

    /// Finds the tables in which new statements of SQL delete or overwrite, and gives each one's file by its name.
    ///
    /// Such a statement leaves no trace in an empty table. A server's log has it, but also those that an app sends now and
    /// then, which would make a verdict depend on chance.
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

    private static let name = #"([\w."`\\]+)"#

    private static let statement = try? NSRegularExpression(
        pattern: #"""
            \b(?: delete \s+ from \s+ (?:only\s+)? \#(name)
                | truncate \s+ (?:table\s+)? (?:only\s+)? \#(name)
                | update \s+ (?:only\s+|ignore\s+)? \#(name) (?=\s[^;]{0,200}?\bset\s)
                | alter \s+ table \s+ (?:only\s+)? \#(name) (?=\s[^;]{0,200}?\b(?:alter\s+(?:column\s+)?\S+\s+(?:set\s+data\s+)?type|modify)\s)
            ) (?=([^;\n]{0,300}))
            """#, options: [.caseInsensitive, .allowCommentsAndWhitespace])

    /// A statement with a placeholder is left out, since an app runs it for the rows of one request.
    private static func statements(in text: String) -> [(table: String, text: String)] {
        let code = NSString(
            string: text.split(whereSeparator: \.isNewline).filter {
                !["--", "#", "//"].contains(where: $0.drop(while: \.isWhitespace).hasPrefix)
            }.joined(separator: "\n"))
        let matches = statement?.matches(in: code as String, range: NSRange(0..<code.length)) ?? []
        return matches.compactMap { match in
            let groups = (1..<match.numberOfRanges).map(match.range(at:)).filter { $0.location != NSNotFound }
                .map(code.substring)
            guard !groups[1].contains(/[=(,<>]\s*(\?|%s|%\(\w+\)s|\$\d|:\w)/) else { return nil }
            return (bareName(groups[0]), code.substring(with: match.range) + groups[1])
        }
    }

    /// Without its schema and its quotes.
    private static func bareName(_ table: String) -> String {
        String(table.split(separator: ".").last ?? "").filter { !"\"`\\".contains($0) }.lowercased()
    }
}
