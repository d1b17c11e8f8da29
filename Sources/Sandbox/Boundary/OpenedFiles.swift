import Foundation

/// Sees which of some files are opened, also from inside a sandbox.
package final class OpenedFiles {
    private let events = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
    private var unseen: [Int32: String] = [:]

    package init() {}

    deinit { close(events) }

    /// Begins to watch files of a folder; one that is missing, is a link or cannot be watched counts as opened.
    package func watch(_ paths: [String], in folder: String) {
        for path in paths
        where (try? FileManager.default.destinationOfSymbolicLink(atPath: "\(folder)/\(path)")) == nil {
            let watch = inotify_add_watch(
                events, "\(folder)/\(path)", UInt32(IN_OPEN | IN_DONT_FOLLOW) | IN_ONESHOT)
            if watch >= 0 { unseen[watch] = path }
        }
    }

    /// Those that nobody has opened so far.
    package func unopened() -> Set<String> {
        // An event of a file has no name after it.
        var event = inotify_event()
        while read(events, &event, MemoryLayout<inotify_event>.size) > 0 { unseen[event.wd] = nil }
        return Set(unseen.values)
    }
}
