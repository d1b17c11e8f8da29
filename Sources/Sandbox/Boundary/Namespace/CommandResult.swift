import Basics

/// What a finished command left behind; a non-zero exit is a result, not an error.
package struct CommandResult: Sendable {
    /// The exit status, or 128 plus the signal's number when a signal ended it.
    package var exit: Int32
    /// Standard output, up to the output limit.
    package var stdout: [UInt8]
    /// Standard error, up to the output limit.
    package var stderr: [UInt8]
    /// Wall-clock seconds from start to end.
    package var seconds: Double

    /// Standard output as text; bytes that are no UTF-8 are replaced.
    package var text: String { String(decoding: stdout, as: UTF8.self) }
    /// Standard error as text; bytes that are no UTF-8 are replaced.
    package var errorText: String { String(decoding: stderr, as: UTF8.self) }
    /// Whether the exit status was 0.
    package var succeeded: Bool { exit == 0 }

    /// The last non-empty line it printed, standard error first: what an error message should quote.
    package var lastWords: String { LastWords.of(errorText) ?? LastWords.of(text) ?? "nothing" }
}

/// What an error message should quote of what a program printed.
package enum LastWords {
    /// The last line that is not blank, cut to 400 characters; nil if there is none.
    package static func of(_ text: String) -> String? {
        text.split(whereSeparator: \.isNewline).last { !$0.allSatisfy(\.isWhitespace) }.map {
            $0.cleanPrefix(400)
        }
    }
}
