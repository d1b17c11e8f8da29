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
    package func hasChanged() -> Bool {
        let now = Self.dates(in: folder)
        return lastDates.withLock { dates in
            let previous = exchange(&dates, with: now)
            return previous != now
        }
    }

    private static func dates(in folder: String) -> [String: Date] {
        let files = FileManager.default
        let paths = (try? files.subpathsOfDirectory(atPath: folder)) ?? []
        var dates: [String: Date] = [:]
        for path in paths {
            let attributes = try? files.attributesOfItem(atPath: "\(folder)/\(path)")
            dates[path] = attributes?[.modificationDate] as? Date
        }
        return dates
    }
}
