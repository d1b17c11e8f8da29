import Foundation

/// Paths that are relative to the top of a repository, which is the empty one.
extension String {
    var fileName: String { String(split(separator: "/").last ?? "") }
    var parent: String { split(separator: "/").dropLast().joined(separator: "/") }
    var depth: Int { split(separator: "/").count }

    /// This folder and those around it, up to the top.
    var upwards: [String] { isEmpty ? [""] : [self] + parent.upwards }

    func isInside(_ folder: String) -> Bool { folder.isEmpty || hasPrefix(folder + "/") }

    /// The part after a folder, or all of it if it is not inside.
    func relative(to folder: String) -> Substring {
        folder.isEmpty || !isInside(folder) ? self[...] : dropFirst(folder.count + 1)
    }
}
