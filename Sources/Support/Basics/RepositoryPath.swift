import Foundation

/// Paths that are relative to the top of a repository, which is the empty one.
extension String {
    package var fileName: String { String(split(separator: "/").last ?? "") }
    package var parent: String { split(separator: "/").dropLast().joined(separator: "/") }
    package var depth: Int { split(separator: "/").count }

    /// This folder and those around it, up to the top.
    package var upwards: [String] { isEmpty ? [""] : [self] + parent.upwards }

    package func isInside(_ folder: String) -> Bool { folder.isEmpty || hasPrefix(folder + "/") }

    /// The part after a folder, or all of it if it is not inside.
    package func relative(to folder: String) -> Substring {
        folder.isEmpty || !isInside(folder) ? self[...] : dropFirst(folder.count + 1)
    }
}
