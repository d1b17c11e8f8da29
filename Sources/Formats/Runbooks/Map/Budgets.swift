/// How long a recovery may take.
package struct RecoveryBudget: Sendable, Hashable {
    /// As written in the map, for example "10 min".
    package let text: String
    /// The same in seconds; more than 0.
    package let seconds: Double

    /// Reads "90 s", "10 min" or "2 h"; nil for anything else.
    package init?(_ text: String) {
        let text = text.whitespaceNormalised
        guard let seconds = Self.seconds(text), seconds > 0 else { return nil }
        self.text = text
        self.seconds = seconds
    }

    /// Converts a number and a unit, separated by a space, to seconds; a huge number would overflow later.
    static func seconds(_ text: String) -> Double? {
        let parts = text.split(separator: " ")
        let digits = parts.first?.utf8.allSatisfy { "0123456789.".utf8.contains($0) }
        guard parts.count == 2, digits == true, let number = Double(parts[0]), number < 1e9 else {
            return nil
        }
        switch parts[1] {
        case "s": return number
        case "min": return number * 60
        case "h": return number * 3600
        default: return nil
        }
    }
}

/// How much may be lost.
package struct LossBudget: Codable, Sendable, Hashable {
    /// What the loss is counted in.
    package enum Measure: Codable, Sendable, Hashable {
        /// At most this many acknowledged writes.
        case writes(Int)
        /// At most the acknowledged writes of this many seconds before the fault.
        case seconds(Double)
    }

    /// As written in the map, for example "0 writes".
    package let text: String
    /// The same, parsed.
    package let measure: Measure

    /// Reads "0 writes" or a time as `RecoveryBudget` does; nil for anything else.
    package init?(_ text: String) {
        let text = text.whitespaceNormalised
        self.text = text
        let parts = text.split(separator: " ")
        if parts.count == 2, parts[1] == "writes" || parts[1] == "write", let count = UInt32(parts[0]) {
            measure = .writes(Int(count))
        } else if let seconds = RecoveryBudget.seconds(text) {
            measure = .seconds(seconds)
        } else {
            return nil
        }
    }
}
