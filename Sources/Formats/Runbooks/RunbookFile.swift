import Synchronization

/// A runbook's file, which is parsed again only when its text has changed.
///
/// A run asks for the runbook several times for each case, and `drillctl watch` must see each edit.
package final class RunbookFile: Sendable {
    package let path: String
    package let settings: RunbookSettings
    // Compare bytes: Swift strings are equal even if they encode an accent differently, but their digests differ.
    private let last = Mutex<(bytes: [UInt8], runbook: Runbook)?>(nil)

    package init(path: String, settings: RunbookSettings = RunbookSettings()) {
        self.path = path
        self.settings = settings
    }

    /// The runbook as the file has it now; throws as `Runbook.init(contentsOf:settings:)` does.
    package func read() throws -> Runbook {
        try last.withLock { last in
            let text = try FileText.read(path)
            let bytes = Array(text.utf8)
            if let last, last.bytes == bytes { return last.runbook }
            let runbook = try Runbook(text: text, readFrom: path, settings: settings)
            last = (bytes, runbook)
            return runbook
        }
    }
}
