import Foundation
import Synchronization

/// Notices writes to a folder, which is far cheaper than reading its files again.
package final class FolderChanges: Sendable {
    private let folder: String
    private let lastDates: Mutex<[String: Date]>

    init(in folder: String) {
        self.folder = folder
        lastDates = Mutex(Self.dates(in: folder))
    }

    /// Whether a file has been written, added or removed since this was last asked.
    package func hasChanged() -> Bool { !changedPaths().isEmpty }

    /// Those files, with the folders that have got or lost one; the watched folder itself has the empty path.
    func changedPaths() -> Set<String> {
        let now = Self.dates(in: folder)
        let previous = lastDates.withLock { exchange(&$0, with: now) }
        return Set(now.keys).union(previous.keys).filter { now[$0] != previous[$0] }
    }

    private static func dates(in folder: String) -> [String: Date] {
        let files = FileManager.default
        let paths = (try? files.subpathsOfDirectory(atPath: folder)) ?? []
        var dates: [String: Date] = [:]
        for path in [""] + paths {
            let attributes = try? files.attributesOfItem(atPath: "\(folder)/\(path)")
            dates[path] = attributes?[.modificationDate] as? Date
        }
        return dates
    }
}
