import Foundation

/// Finds paths that could mislead a reader or a rule, such as a path with `..` or an invisible character.
enum PathProblem {
    /// Returns the reason why a path cannot be judged, as text to print after the path; nil for a normal path.
    static func of(_ path: String) -> String? {
        let parts = path.split(separator: "/", omittingEmptySubsequences: false)
        if parts.contains(where: { ["", ".", ".."].contains($0) }) {
            return "is not a plain path inside the repository"
        }
        if parts.contains(where: { $0.lowercased() == ".git" }) { return "is a path into git's own folder" }
        if path.contains("\\") { return "is a path with a backslash, which other systems treat as a slash" }
        if path.unicodeScalars.contains(where: { isHidden($0) }) {
            return "is a path with an invisible character, or not in UTF-8"
        }
        if Array(path.precomposedStringWithCanonicalMapping.utf8) != Array(path.utf8) {
            return "is a path with decomposed letters, so that two names look the same"
        }
        return nil
    }

    private static func isHidden(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned, .surrogate:
            true
        // Swift replaces bytes that are not UTF-8 with this character.
        default: scalar == "\u{FFFD}"
        }
    }
}
