import Evidence
import Mustache

/// Escapes texts from evidence for an HTML page, because a transcript may contain anything.
///
/// It works on Unicode scalars. The library's own escaping works on characters, so a quotation mark with a combining
/// accent would pass it and end an attribute.
struct Markup: MustacheContentType {
    /// The name by which templates select it.
    static let name = "EVIDENCE"

    func escapeText(_ text: String) -> String { Self.escape(text) }

    /// The text with its markup escaped, and with visible characters in place of control characters.
    ///
    /// Quotes are dropped. Secrets are removed again, since an older release may have written the evidence.
    static func escape(_ text: String) -> String {
        var safe = String.UnicodeScalarView()
        var previous: Unicode.Scalar?
        for scalar in text.withoutQuotes.withoutSecrets.unicodeScalars {
            // Terminals end lines with CR LF; only the LF is kept.
            if scalar == "\n", previous == "\r" { safe.removeLast() }
            if let entity = entity(of: scalar) {
                safe.append(contentsOf: entity.unicodeScalars)
            } else {
                safe.append(picture(of: scalar))
            }
            previous = scalar
        }
        return String(safe)
    }

    /// Turns text in backticks into `<code>` in a rendered page, except in transcripts, drawings and the head.
    ///
    /// All evidence is escaped by then, so each `<` begins a tag of the templates.
    static func markingCode(in page: String) -> String {
        var depth = 0
        return page.utf8.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false).map { piece in
            let tag = piece.prefix { $0 != UInt8(ascii: ">") }
            let name = Substring(tag.prefix { $0 != UInt8(ascii: " ") })
            if ["pre", "code", "svg", "head"].contains(name.trimmingPrefix("/")) {
                depth += name.hasPrefix("/") ? -1 : 1
            }
            guard depth == 0, piece.contains(UInt8(ascii: "`")) else { return String(Substring(piece)) }
            return String(Substring(tag))
                + String(Substring(piece[tag.endIndex...])).replacing(/`([^`]+)`/) { "<code>\($0.1)</code>" }
        }.joined(separator: "<")
    }

    private static func entity(of scalar: Unicode.Scalar) -> String? {
        switch scalar {
        case "&": "&amp;"
        case "<": "&lt;"
        case ">": "&gt;"
        case "\"": "&quot;"
        case "'": "&#39;"
        default: nil
        }
    }

    /// A visible scalar: control pictures for control characters (Unicode, block 2400), the replacement character for
    /// those that change the direction of the text around them ("Trojan Source", CVE-2021-42574).
    private static func picture(of scalar: Unicode.Scalar) -> Unicode.Scalar {
        switch scalar.value {
        case 0x09, 0x0A: scalar
        case 0x00...0x1F: Unicode.Scalar(0x2400 + scalar.value) ?? replacement
        case 0x7F: "\u{2421}"
        case 0x80...0x9F, 0x200E, 0x200F, 0x202A...0x202E, 0x2066...0x2069: replacement
        default: scalar
        }
    }

    private static let replacement: Unicode.Scalar = "\u{FFFD}"
}

extension String {
    /// The text without the sequences that colour a terminal (ECMA-48, SGR), which mean nothing on a page.
    var withoutColours: String { replacing(#/\u{1B}\[[0-9;]*m/#, with: "") }
}
