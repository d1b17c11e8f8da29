import Foundation

/// The entries with which a user declares that something may differ, as in a case's `mayDiffer`.
///
/// A `*` matches any text. For example, `db: table *` matches each table on the machine `db`.
package struct Declarations: Sendable {
    package let patterns: [String]

    package init(patterns: [String]) { self.patterns = patterns }

    package func matching(_ label: String) -> [String] { patterns.filter { Self.matches($0, label) } }

    package static func matches(_ pattern: String, _ label: String) -> Bool {
        pattern == label || fnmatch(pattern, label, 0) == 0
    }
}
