import Foundation

/// A list of checksums of four bytes each, which is stored in JSON as one Base64 string.
struct Checksums: Sendable, Hashable {
    var values: [UInt32]

    /// Splits these checksums into those that another list also contains, and those that it lacks.
    ///
    /// Both lists must be sorted. Repeats count: if this list is `[7, 7]` and the other is `[7]`, one 7 is missing.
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

    /// Counts the extra copies of these checksums in `others`, for example after a dump was loaded twice.
    ///
    /// `[7, 8]` has one extra copy in `[7, 7, 8, 9]`.
    func count(repeatedIn others: Checksums) -> Int {
        guard self != others else { return 0 }
        let oldChecksums = Set(values)
        let keptCount = shared(with: others).values.count
        let addedCount = others.values.count - keptCount
        let repeats = others.values.count(where: oldChecksums.contains) - keptCount
        // A new row can have the checksum of an old row by chance. That is not a copy.
        let isChance = Self.canBeChance(repeats, amongAdded: addedCount, oldCount: oldChecksums.count)
        return isChance ? 0 : repeats
    }

    /// Chance counts as the explanation if its probability is at least 1 in 10,000.
    private static func canBeChance(_ repeats: Int, amongAdded addedCount: Int, oldCount: Int) -> Bool {
        let possibleChecksums = 0x1p32
        let expectedRepeats = Double(oldCount) * Double(addedCount) / possibleChecksums
        // If e repeats are expected, the probability of n repeats is at most (e / 1) * (e / 2) * … * (e / n).
        // That product could overflow, so the loop adds the logarithms of its factors.
        var logOfProbability = 0.0
        for index in 0..<repeats {
            logOfProbability += log(expectedRepeats / Double(index + 1))
        }
        return logOfProbability >= log(0.0001)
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
