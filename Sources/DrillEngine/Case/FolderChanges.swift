import Foundation
import Synchronization

/// Notices writes to a folder, which is far cheaper than reading its files again.
final class FolderChanges: Sendable {
    private let folder: String
    private let seen: Mutex<[String: Date]>

    init(in folder: String) {
        self.folder = folder
        seen = Mutex(Self.dates(in: folder))
    }

    /// Whether a file has been written, added or removed since this was last asked.
    func hasChanged() -> Bool {
        let now = Self.dates(in: folder)
        return seen.withLock { exchange(&$0, with: now) != now }
    }

    private static func dates(in folder: String) -> [String: Date] {
        let files = FileManager.default
        return ((try? files.subpathsOfDirectory(atPath: folder)) ?? []).reduce(into: [:]) { dates, path in
            dates[path] =
                (try? files.attributesOfItem(atPath: "\(folder)/\(path)"))?[.modificationDate] as? Date
        }
    }
}
