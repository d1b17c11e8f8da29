import Foundation

/// Checksums of four bytes each, which JSON has as one text in Base64.
struct Checksums: Sendable, Equatable {
    var values: [UInt32]

    /// Those that the others have too, each as often as both have it; both must be sorted.
    func shared(with others: Checksums) -> Checksums {
        guard self != others else { return self }
        var (shared, next) = ([UInt32](), 0)
        let (others, end) = (others.values, others.values.count)
        for value in values {
            while next < end, others[next] < value { next += 1 }
            guard next < end, others[next] == value else { continue }
            shared.append(value)
            next += 1
        }
        return Checksums(values: shared)
    }

    /// How many of them the others lack; both must be sorted.
    func count(missingFrom others: Checksums) -> Int { values.count - shared(with: others).values.count }

    /// How many further copies of them the others have; 0 if new rows may have these checksums by chance.
    func count(repeatedIn others: Checksums) -> Int {
        guard self != others else { return 0 }
        let (known, kept) = (Set(values), shared(with: others).values.count)
        let repeats = others.values.count(where: known.contains) - kept
        let expected = Double(known.count) * Double(others.values.count - kept) / 0x1p32
        let chance = (0..<repeats).reduce(0) { $0 + log(expected / Double($1 + 1)) }
        return chance < log(0.0001) ? repeats : 0
    }
}

extension Checksums: Codable {
    init(from decoder: any Decoder) throws {
        let data = try decoder.singleValueContainer().decode(Data.self)
        values = Array(repeating: 0, count: data.count / 4)
        _ = values.withUnsafeMutableBytes { data.copyBytes(to: $0) }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(values.withUnsafeBytes { Data($0) })
    }
}

extension LabSurvey.Item {
    /// The sorted checksums of its rows if it had only these columns; nil if it lacks one, or is too large to tell.
    func rows(of chosen: [String]) -> Checksums? {
        guard let columns, let cells = cells?.values, !columns.isEmpty else { return nil }
        let offsets = chosen.compactMap(columns.firstIndex)
        guard offsets.count == chosen.count else { return nil }
        let rows = (0..<cells.count / columns.count).map { row in
            offsets.reduce(0 as UInt32) { ($0 ^ cells[row * columns.count + $1]) &* 0x0100_0193 }
        }
        return Checksums(values: rows.sorted())
    }

    /// The columns in which a later reading lacks one of its values; empty if either is too large to tell.
    func columns(changedIn later: Self) -> [String] {
        guard later.cells != nil else { return [] }
        return (columns ?? []).filter { column in
            later.rows(of: [column]).flatMap { rows(of: [column])?.count(missingFrom: $0) } != 0
        }
    }
}
