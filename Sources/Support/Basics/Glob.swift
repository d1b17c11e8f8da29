import Foundation

/// Matches paths with patterns: `*` and `?` within one name, `**` for any number of folders.
package enum Glob {
    /// Whether a path matches a pattern; upper and lower case are different.
    package static func matches(_ pattern: String, _ path: String) -> Bool {
        matches(pattern.split(separator: "/")[...], path.split(separator: "/")[...])
    }

    private static func matches(_ pattern: ArraySlice<Substring>, _ path: ArraySlice<Substring>) -> Bool {
        guard let first = pattern.first else { return path.isEmpty }
        if first == "**" {
            let rest = pattern.dropFirst()
            return rest.isEmpty ? !path.isEmpty : path.indices.contains { matches(rest, path[$0...]) }
        }
        guard let name = path.first, fnmatch(String(first), String(name), 0) == 0 else { return false }
        return matches(pattern.dropFirst(), path.dropFirst())
    }
}
