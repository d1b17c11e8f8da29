extension Int {
    /// Such as `2,000`.
    package var withCommas: String {
        self < 1000 ? "\(self)" : "\((self / 1000).withCommas),\(String(1000 + self % 1000).dropFirst())"
    }

    /// Such as `1 row` or `2,000 rows`.
    package func counting(_ noun: String) -> String { "\(withCommas) \(noun)\(self == 1 ? "" : "s")" }
}
