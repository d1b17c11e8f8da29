import Foundation

/// Helpers for paths that are relative to the top of a repository; the top itself is the empty path.
extension String {
    package var fileName: String { String(split(separator: "/").last ?? "") }
    package var parent: String { split(separator: "/").dropLast().joined(separator: "/") }
    package var depth: Int { split(separator: "/").count }

    /// This folder and all its parents: `a/b` gives `a/b`, `a` and the empty path.
    package var upwards: [String] { isEmpty ? [""] : [self] + parent.upwards }

    package func isInside(_ folder: String) -> Bool { folder.isEmpty || hasPrefix(folder + "/") }

    /// This path relative to a folder, or unchanged if it is not inside that folder.
    package func relative(to folder: String) -> Substring {
        folder.isEmpty || !isInside(folder) ? self[...] : dropFirst(folder.count + 1)
    }
}
