extension YAMLNode {
    /// Whether nothing was written here, or `null` or `~`.
    package var isNull: Bool {
        guard case .scalar(let text, isPlain: true) = content else { return false }
        return ["", "~", "null", "Null", "NULL"].contains(text)
    }

    /// Whether it is a mapping, for values that have a short form and a long one.
    package var isMapping: Bool {
        if case .mapping = content { true } else { false }
    }

    /// Whether it is a list.
    package var isList: Bool {
        if case .list = content { true } else { false }
    }

    /// The text as it was written, so that a version like `1.10` keeps its zero.
    package func string() throws(YAMLError) -> String {
        guard case .scalar(let text, _) = content, !isNull else { throw mismatch("text") }
        return text
    }

    /// A whole number within a range.
    package func int(in range: ClosedRange<Int> = .min ... .max) throws(YAMLError) -> Int {
        guard case .scalar(let text, isPlain: true) = content, let number = Int(text) else {
            throw mismatch("a whole number")
        }
        guard range.contains(number) else {
            throw mismatch(
                range.upperBound == .max
                    ? "at least \(range.lowerBound)" : "\(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    /// A number.
    package func double() throws(YAMLError) -> Double {
        guard case .scalar(let text, isPlain: true) = content, let number = Double(text), number.isFinite
        else { throw mismatch("a number") }
        return number
    }

    /// `true` or `false`, also in YAML 1.1's spellings `yes`, `no`, `on` and `off`.
    package func bool() throws(YAMLError) -> Bool {
        if case .scalar(let text, isPlain: true) = content {
            if ["true", "yes", "on"].contains(text.lowercased()) { return true }
            if ["false", "no", "off"].contains(text.lowercased()) { return false }
        }
        throw mismatch("true or false")
    }

    /// A duration with its unit: `200ms`, `1.5s`, `2m`, `1h` or `3d`.
    package func duration() throws(YAMLError) -> Duration {
        let seconds = ["ms": 0.001, "s": 1, "m": 60, "min": 60, "h": 3600, "d": 86400]
        guard let value = quantity(in: seconds) else { throw mismatch("a duration such as 200ms, 30s or 2m") }
        return .milliseconds(Int((value * 1000).rounded()))
    }

    /// A size in mebibytes, written with its unit: `512MiB` or `2GiB`.
    package func mebibytes() throws(YAMLError) -> Int {
        guard let value = quantity(in: ["MiB": 1, "Mi": 1, "GiB": 1024, "Gi": 1024]), value >= 1 else {
            throw mismatch("a size such as 512MiB or 2GiB")
        }
        return Int(value)
    }

    /// One of some names; `what` is what they are called in the error, such as `machine`.
    package func choice(_ what: String, among valid: some Collection<String>) throws(YAMLError) -> String {
        let name = try string()
        guard valid.contains(name) else {
            throw error("unknown \(what) `\(name)`; \(NearestName.hint(for: name, among: valid))")
        }
        return name
    }

    /// A case of an enumeration, by its raw value.
    package func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ what: String, of type: Choice.Type
    ) throws(YAMLError) -> Choice {
        let name = try choice(what, among: Choice.allCases.map(\.rawValue))
        guard let choice = Choice(rawValue: name) else { throw mismatch("a \(what)") }
        return choice
    }

    /// The items of a list; null is an empty list.
    package func list() throws(YAMLError) -> [YAMLNode] {
        if case .list(let items) = content { return items }
        guard isNull else { throw mismatch("a list") }
        return []
    }

    /// The items of a list, or the value itself as the only one.
    package func oneOrMany() -> [YAMLNode] { (try? list()) ?? [self] }

    /// A list of texts.
    package func strings() throws(YAMLError) -> [String] {
        try list().map { item throws(YAMLError) in try item.string() }
    }

    /// The entries of a mapping whose keys are the user's own names, in the file's order; null has none.
    package func entries() throws(YAMLError) -> [YAMLMapping.Entry] {
        if case .mapping(let entries) = content { return entries }
        guard isNull else { throw mismatch("keys with values") }
        return []
    }

    /// A mapping of the user's own names to texts.
    package func stringsByKey() throws(YAMLError) -> [String: String] {
        var values: [String: String] = [:]
        for entry in try entries() { values[entry.key] = try entry.value.string() }
        return values
    }

    /// A mapping that may have only these keys.
    package func mapping(keys: [String]) throws(YAMLError) -> YAMLMapping {
        try YAMLMapping(self, keys: keys)
    }

    /// A mapping that accepts any keys, for when other code checks them.
    package func anyMapping() throws(YAMLError) -> YAMLMapping {
        try YAMLMapping(self, keys: entries().map(\.key))
    }

    /// A number followed by one of the units, times that unit's factor; it is small enough to convert to `Int`.
    private func quantity(in units: [String: Double]) -> Double? {
        guard case .scalar(let text, _) = content,
            let match = text.wholeMatch(of: /([0-9]{1,9}(?:\.[0-9]+)?) ?([A-Za-z]+)/),
            let number = Double(match.1), let factor = units[String(match.2)]
        else { return nil }
        return number * factor
    }

    private func mismatch(_ expected: String) -> YAMLError {
        let found =
            switch content {
            case .scalar where isNull: "nothing"
            case .scalar(let text, let isPlain): "\(isPlain ? "" : "the quoted text ")`\(text.prefix(60))`"
            case .list: "a list"
            case .mapping: "keys with values"
            }
        return error("expected \(expected), found \(found)")
    }
}
