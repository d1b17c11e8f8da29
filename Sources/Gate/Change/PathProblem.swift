import Foundation

/// Finds paths that are not what they seem.
enum PathProblem {
    /// Why a path cannot be judged, worded to follow the path; nil for a plain one.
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
        // Swift puts this in place of bytes that are not UTF-8.
        default: scalar == "\u{FFFD}"
        }
    }
}
