import Foundation

/// Checksums of four bytes each, which JSON has as one text in Base64.
struct Checksums: Sendable, Hashable {
    var values: [UInt32]

    /// Splits the checksums into shared and missing ones, counting repeats.
    ///
    /// Both lists must be sorted.
    func split(by others: Checksums) -> (shared: Checksums, missing: Checksums) {
        guard self != others else { return (self, Checksums(values: [])) }
        var shared = [UInt32]()
        var missing = [UInt32]()
        var next = 0
        let others = others.values
        let end = others.count
        for value in values {
            while next < end, others[next] < value { next += 1 }
            if next < end, others[next] == value {
                shared.append(value)
                next += 1
            } else {
                missing.append(value)
            }
        }
        return (Checksums(values: shared), Checksums(values: missing))
    }

    func shared(with others: Checksums) -> Checksums { split(by: others).shared }

    func count(missingFrom others: Checksums) -> Int { split(by: others).missing.values.count }

    /// How many further copies of them the others have; 0 if new rows may have these checksums by chance.
    func count(repeatedIn others: Checksums) -> Int {
        guard self != others else { return 0 }
        let known = Set(values)
        let kept = shared(with: others).values.count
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
