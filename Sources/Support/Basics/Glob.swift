import Foundation

/// Matches paths with patterns: `*` and `?` within one name, `**` for any number of folders.
package enum Glob {
    /// Whether a path matches a pattern; upper and lower case are different.
    package static func matches(_ pattern: String, _ path: String) -> Bool {
        var parts = pattern.split(separator: "/")
        // At the end, `**` stands for at least one name.
        if parts.last == "**" { parts.append("*") }
        let names = path.split(separator: "/")
        var part = 0
        var name = 0
        // Only the last `**` ever needs to take more folders, so the time cannot grow exponentially.
        var retry: (part: Int, name: Int)?
        while name < names.count {
            if part < parts.count, parts[part] == "**" {
                part += 1
                retry = (part, name)
            } else if part < parts.count, fnmatch(String(parts[part]), String(names[name]), 0) == 0 {
                part += 1
                name += 1
            } else if let last = retry {
                part = last.part
                name = last.name + 1
                retry = (part, name)
            } else {
                return false
            }
        }
        return part == parts.count
    }
}
