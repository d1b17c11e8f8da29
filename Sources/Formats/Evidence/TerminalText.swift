import Basics

extension String {
    /// The text on one line and without control characters, which could redraw the reader's terminal.
    package var withoutControls: String { withoutControls(except: []) }

    /// The same for a text of several lines, which keeps its line feeds and tabs.
    package var withoutEscapes: String { withoutControls(except: ["\n", "\t"]) }

    private func withoutControls(except kept: Set<Unicode.Scalar>) -> String {
        String(
            String.UnicodeScalarView(
                withoutQuoteMarks.unicodeScalars.map {
                    $0.properties.generalCategory == .control && !kept.contains($0) ? " " : $0
                }))
    }

    /// The text in an SGR style, such as `31` for red.
    package func painted(_ style: String) -> String { "\u{1B}[\(style)m\(self)\u{1B}[0m" }

    /// The text with spaces after it, up to a width.
    package func padded(to width: Int) -> String {
        self + String(repeating: " ", count: Swift.max(0, width - count))
    }

    /// The text in lines of at most this width.
    ///
    /// A longer word, such as a host name, stays whole on a line of its own.
    func wrapped(to width: Int) -> [String] {
        split(separator: " ").reduce(into: []) { lines, word in
            if let last = lines.last, last.count + 1 + word.count <= width {
                lines[lines.count - 1] += " \(word)"
            } else {
                lines.append(String(word))
            }
        }
    }
}

extension Verdict.Result {
    /// The result's SGR colour code for a terminal.
    package var color: String {
        switch self {
        case .passed: "32"
        case .failed: "31"
        case .unproven: "33"
        }
    }
}

/// How many of something: `1 entry`, `2 entries`.
package func counted(_ count: Int, _ one: String, _ many: String) -> String {
    "\(count) \(count == 1 ? one : many)"
}
