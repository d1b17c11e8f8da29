import DrillManifest
import Evidence
import Foundation

/// Where progress is written: lines that stay, and at a terminal some live ones below them.
struct Screen {
    /// The size of the terminal; nil if this is none.
    var size: () -> (columns: Int, rows: Int)?
    var takesColor: Bool
    var write: (String) -> Void
    /// How many live lines are shown now.
    private(set) var drawn = 0

    /// Adds lines that stay, and replaces the live ones.
    mutating func show(_ lines: [String], live: [String]) {
        var text = (drawn > 0 ? "\r\u{1B}[\(drawn)A\u{1B}[J" : "") + lines.map { $0 + "\n" }.joined()
        // A line that wraps, or scrolls out at the top, could not be erased.
        let shown = live.suffix(max(0, (size()?.rows ?? 0) - 1))
        if !shown.isEmpty { text += "\u{1B}[?7l" + shown.map { $0 + "\n" }.joined() + "\u{1B}[?7h" }
        drawn = shown.count
        if !text.isEmpty { write(text) }
    }

    /// A text in an SGR style, if colours are wanted.
    func painted(_ text: String, _ style: String) -> String { takesColor ? text.painted(style) : text }
}

extension Screen {
    /// Standard error, or the file that DRILL_PROGRESS names.
    ///
    /// If its output is not a terminal, `swift test` holds back what tests print until they end, so `Scripts/drill.sh`
    /// shows that file.
    init(for settings: Settings) {
        let file = settings.progressFile.map { open($0, O_WRONLY | O_APPEND | O_CLOEXEC) } ?? -1
        let handle = file < 0 ? FileHandle.standardError : FileHandle(fileDescriptor: file)
        let isTerminal = isatty(handle.fileDescriptor) == 1 && settings.variables["TERM"] != "dumb"
        self.init(
            size: {
                var size = winsize()
                guard isTerminal, ioctl(handle.fileDescriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0
                else { return nil }
                return (Int(size.ws_col), Int(size.ws_row))
            }, takesColor: isTerminal && settings.allowsColor,
            write: { try? handle.write(contentsOf: Data($0.utf8)) })
    }
}
