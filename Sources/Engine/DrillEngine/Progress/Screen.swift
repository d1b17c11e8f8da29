import Basics
import DrillManifest
import Evidence
import Foundation

/// The output for progress messages.
///
/// Normal lines stay on the screen. At a terminal, there are also live lines below them, which are redrawn in
/// place.
struct Screen {
    /// Returns the size of the terminal; nil if the output is not a terminal.
    var size: () -> (columns: Int, rows: Int)?
    var takesColor: Bool
    var write: (String) -> Void
    /// How many live lines are on the screen now; these are the status lines that the next output erases and redraws.
    private(set) var drawn = 0

    private static let turnWrappingOff = "\u{1B}[?7l"
    private static let turnWrappingOn = "\u{1B}[?7h"

    private static func erase(lastLines count: Int) -> String { "\r\u{1B}[\(count)A\u{1B}[J" }

    /// Prints `lines`, which stay on the screen, and below them the status lines `live`, which the next call erases.
    mutating func show(_ lines: [String], live: [String]) {
        var text = drawn > 0 ? Self.erase(lastLines: drawn) : ""
        for line in lines { text += line + "\n" }
        // Lines that scroll off the screen could not be erased. One row is kept for the cursor.
        let rows = size()?.rows ?? 0
        let liveLinesThatFit = live.suffix(max(0, rows - 1))
        text += Self.withoutWrapping(liveLinesThatFit)
        drawn = liveLinesThatFit.count
        if !text.isEmpty { write(text) }
    }

    /// Returns the text that prints each line in exactly one row of the terminal, so that the rows to erase can be counted.
    private static func withoutWrapping(_ lines: ArraySlice<String>) -> String {
        guard !lines.isEmpty else { return "" }
        return turnWrappingOff + lines.joined(separator: "\n") + "\n" + turnWrappingOn
    }

    /// Returns a text in a terminal style, such as "36" for cyan; if colours are off, the text is unchanged.
    func painted(_ text: String, _ style: String) -> String { takesColor ? text.painted(style) : text }
}

extension Screen {
    /// Creates a screen that writes to standard error, or to the file that DRILL_PROGRESS names.
    ///
    /// The file is needed because, without a terminal, `swift test` holds back the output of tests until they end.
    /// `Scripts/drill.sh` shows the file while the tests run.
    init(for settings: Settings) {
        let handle = Self.openForAppending(settings.progressFile) ?? FileHandle.standardError
        let isTerminal = isatty(handle.fileDescriptor) == 1 && settings.variables["TERM"] != "dumb"
        self.init(
            size: { isTerminal ? Self.size(ofTerminal: handle) : nil },
            takesColor: isTerminal && settings.allowsColor,
            write: { text in
                WaitingNotice.shared.stop()
                try? handle.write(contentsOf: Data(text.utf8))
            })
    }

    private static func openForAppending(_ path: String?) -> FileHandle? {
        guard let path else { return nil }
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
        return descriptor < 0 ? nil : FileHandle(fileDescriptor: descriptor)
    }

    /// Nil if the size is unknown.
    private static func size(ofTerminal handle: FileHandle) -> (columns: Int, rows: Int)? {
        var size = winsize()
        guard ioctl(handle.fileDescriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return (columns: Int(size.ws_col), rows: Int(size.ws_row))
    }
}
