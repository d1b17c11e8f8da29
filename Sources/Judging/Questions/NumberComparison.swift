import Foundation
package import Surveys

/// The lines with numbers that a page shows with one row of a table.
package struct ShownRow: Codable, Sendable, Equatable {
    struct Line: Codable, Sendable, Hashable {
        /// The header of its column, or the words before it.
        let label: String
        let text: String
    }

    /// The cell by which the row was recognized.
    package let table: String
    package let column: String
    package let checksum: UInt32
    var lines: [Line]

    func isOfSameRow(as other: ShownRow) -> Bool {
        checksum == other.checksum && table == other.table && column == other.column
    }
}

/// A line of a page that has its old words, and other numbers.
package struct OtherNumber: Sendable {
    package let page: Answer
    package let row: ShownRow
    package let before: String
    package let now: String

    /// Finds them for the rows that are the same in both surveys.
    package static func all(
        in answers: Answers, unlike base: BaseAnswers, from first: LabSurvey, to last: LabSurvey
    ) -> [OtherNumber] {
        let later = answers.byID
        return base.steady.flatMap { old -> [OtherNumber] in
            guard let page = later[old.id], page.rows != old.rows else { return [] }
            return (old.rows ?? []).flatMap { row -> [OtherNumber] in
                guard let new = page.rows?.first(where: row.isOfSameRow) else { return [] }
                let pairs = Self.pairs(from: row.lines, to: new.lines)
                guard !pairs.isEmpty,
                    first.keepsRow(of: row.table, whose: row.column, has: row.checksum, until: last)
                else { return [] }
                return pairs.map { OtherNumber(page: page, row: row, before: $0.text, now: $1.text) }
            }
        }
    }

    static func pairs(from old: [ShownRow.Line], to new: [ShownRow.Line]) -> [(ShownRow.Line, ShownRow.Line)]
    {
        let gone = old.filter { !new.contains($0) }.map(ReadLine.init)
        guard !gone.isEmpty else { return [] }
        let now = new.map(ReadLine.init)
        return gone.compactMap { before in
            let alike = now.filter { $0.wording == before.wording }
            guard !alike.contains(where: before.hasNumbers(of:)) else { return nil }
            return alike.first { !old.contains($0.line) }.map { (before.line, $0.line) }
        }
    }
}

/// A line, split into its words and its numbers.
private struct ReadLine {
    /// One way to read a number: `1,250` is a thousand in some countries, and one and a quarter in others.
    private struct Reading {
        let value: Double
        let decimals: Int

        /// A number may be shown with more or fewer decimals.
        func fits(_ other: Reading) -> Bool {
            abs(value - other.value)
                <= (decimals == other.decimals ? 0 : 0.5001 / pow(10, Double(min(decimals, other.decimals))))
        }
    }

    let line: ShownRow.Line
    let wording: String
    private let numbers: [[Reading]]

    init(_ line: ShownRow.Line) {
        self.line = line
        var numbers: [[Reading]] = []
        let text = line.text.replacing(/\d+(?:[.,]\d+|['’ ]\d{3}\b)*/) { match in
            let readings = Self.readings(of: match.output)
            // A version or an address is no number.
            guard !readings.isEmpty else { return match.output }
            numbers.append(readings)
            return "#"
        }
        self.numbers = numbers
        // Another number may need the plural.
        wording = "\(line.label): \(text)".lowercased().replacing(/s\b/, with: "")
    }

    /// Their order does not count, since a date may get another format.
    func hasNumbers(of other: ReadLine) -> Bool {
        var left = other.numbers
        return numbers.allSatisfy { readings in
            let index = left.firstIndex { $0.contains { one in readings.contains(where: one.fits) } }
            return index.map { left.remove(at: $0) } != nil
        }
    }

    private static func readings(of text: Substring) -> [Reading] {
        [".", ","].compactMap { (point: Character) in
            let parts = text.split(separator: point)
            let groups = parts[0].split { !$0.isNumber }
            guard parts.count <= 2, groups.dropFirst().allSatisfy({ $0.count == 3 }) else { return nil }
            let fraction = parts.dropFirst().first ?? ""
            return Double("\(groups.joined()).\(fraction)0").map {
                Reading(value: $0, decimals: fraction.count)
            }
        }
    }
}
