import Evidence

/// Formats tables for a terminal and for Markdown.
enum Table {
    /// A line for each row, headings included; each column is as wide as its widest cell.
    static func columns(_ rows: [[String]]) -> String {
        let widths = (rows.first ?? []).indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        return rows.map { row in
            zip(row, widths).map { $0.padded(to: $1) }.joined(separator: "  ").trimmingTrailingSpaces
        }.joined(separator: "\n")
    }

    /// Formats headings and rows as a Markdown table.
    static func markdown(_ heads: [String], _ rows: [[String]]) -> String {
        let line = { (cells: [String]) in "| " + cells.joined(separator: " | ") + " |" }
        return ([line(heads), line(heads.map { _ in "---" })] + rows.map(line)).joined(separator: "\n")
    }
}

extension DataTable {
    /// The table and its remarks; nil if it has neither.
    var text: String? {
        let lines = (rows.isEmpty ? [] : [Table.columns(cells)]) + footnotes
        return lines.isEmpty ? nil : lines.joined(separator: "\n")
    }
}

extension String {
    fileprivate var trimmingTrailingSpaces: String {
        var text = self
        while text.last == " " { text.removeLast() }
        return text
    }
}
