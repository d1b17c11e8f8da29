extension RecoveryMap {
    /// What `drillctl map update` writes into a row after drills: its last four columns, as they are in the file.
    package struct Written: Sendable, Hashable {
        /// The section's digest when it was drilled.
        package let sectionSHA256: String
        /// The result.
        package let verdict: String
        /// The minute in which the last case ended, in UTC, such as `2026-11-25T23:59Z`.
        package let date: String
        /// The longest recovery of its cases; nil if one of them never recovered.
        package let recovery: String?

        /// Takes the four values; none may contain a line break or a bar.
        package init(sectionSHA256: String, verdict: String, date: String, recovery: String?) {
            self.sectionSHA256 = sectionSHA256
            self.verdict = verdict
            self.date = date
            self.recovery = recovery
        }

        fileprivate var cells: [String] { [sectionSHA256, verdict, date, recovery ?? "-"] }
    }

    /// The map's text with these columns rewritten in some rows, and every other byte unchanged.
    ///
    /// - Parameters:
    ///   - text: the text that the map was read from, a byte order mark included.
    ///   - written: the new values, by the line of their row.
    /// - Throws: `RunbookError` if a row has no cell for a column, or if anything else would have changed.
    package func text(_ text: String, writing written: [Int: Written]) throws(RunbookError) -> String {
        var lines = SourceText(text).lines
        for row in rows {
            guard let cells = written[row.line]?.cells else { continue }
            var line = TableLine(lines[row.line - 1])
            // From right to left, so that the cells still to be written do not move.
            for (place, cell) in zip(row.writtenPlaces, cells).sorted(by: { $0.0 > $1.0 }) {
                guard line.replace(place, with: cell) else {
                    throw RunbookError(
                        file: name, line: row.line,
                        "has no cell in column \(place + 1); end the row with | - |")
                }
            }
            lines[row.line - 1] = line.text
        }
        let after = lines.joined()
        let reread = try RecoveryMap(text: FileText.decode(Array(after.utf8), name: name), name: name)
        for (before, now) in zip(rows, reread.rows) {
            let cells = [now.sectionSHA256, now.lastVerdict, now.date, now.recovery]
            let expected =
                written[before.line].map { $0.cells.map { $0 == "-" ? nil : $0 } }
                ?? [before.sectionSHA256, before.lastVerdict, before.date, before.recovery]
            guard before.sha256 == now.sha256, cells == expected else {
                throw RunbookError(
                    file: name, line: before.line,
                    "cannot be written safely; write a vertical bar in a cell as \\|")
            }
        }
        return after
    }

    /// Whether two lines are the same row of this map, before and after `drillctl map update`.
    package func differOnlyInWrittenColumns(_ before: String, _ after: String) -> Bool {
        let one = TableLine(before).cells
        let other = TableLine(after).cells
        guard let places = rows.first?.writtenPlaces, rows.allSatisfy({ $0.writtenPlaces == places }),
            one.count == other.count, places.allSatisfy(one.indices.contains),
            // Rules out the header: only there does the digest's column contain words.
            ["", "-"].contains(one[places[0]]) || one[places[0]].utf8.count == 64,
            // A carriage return would end the row, and the table with it.
            !places.contains(where: { other[$0].utf8.contains(13) })
        else { return false }
        // White space matters too: a row that is indented by four spaces ends the table.
        var line = TableLine(after)
        return places.allSatisfy { line.replace($0, with: one[$0]) } && line.text == before
    }
}

/// One line of a Markdown table, edited as bytes.
struct TableLine {
    private var bytes: [UInt8]

    init(_ text: String) { bytes = Array(text.utf8) }

    /// The line, its terminator included.
    var text: String { String(decoding: bytes, as: UTF8.self) }

    /// The content of the cells, with escapes, but without the white space around it.
    var cells: [String] { ranges.map { String(decoding: bytes[$0], as: UTF8.self) } }

    /// Replaces a cell's content; returns false if there is no such cell.
    mutating func replace(_ cell: Int, with text: String) -> Bool {
        let ranges = ranges
        guard ranges.indices.contains(cell) else { return false }
        bytes.replaceSubrange(ranges[cell], with: Array(text.utf8))
        return true
    }

    /// The byte ranges of the cells' contents, without the white space around them; a bar after a backslash is no
    /// separator.
    private var ranges: [Range<Int>] {
        let end = bytes.lastIndex { !Self.blank.contains($0) }.map { $0 + 1 } ?? 0
        let bars = (0..<end).filter { index in
            bytes[index] == UInt8(ascii: "|") && (index == 0 || bytes[index - 1] != UInt8(ascii: "\\"))
        }
        let first = bytes.firstIndex { !Self.blank.contains($0) } ?? end
        let starts = (bars.first == first ? [] : [0]) + bars.map { $0 + 1 }
        let ends = (bars.first == first ? Array(bars.dropFirst()) : bars) + [end]
        return zip(starts, ends).filter { $0.0 < end }.map { start, end in
            let from = (start..<end).first { !Self.blank.contains(bytes[$0]) } ?? min(start + 1, end)
            let to = (from..<end).last { !Self.blank.contains(bytes[$0]) }.map { $0 + 1 } ?? from
            return from..<to
        }
    }

    private static let blank = Array(" \t\r\n".utf8)
}
