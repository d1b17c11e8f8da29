import StrictYAML

/// Finds the values and hosts that match nothing in a runbook; most of them are typos.
struct UnusedSettings {
    private let outline: Outline
    private let rules: RuleBook
    /// The text of all code blocks and inline code.
    private let code: String

    init(in outline: Outline, rules: RuleBook) {
        self.outline = outline
        self.rules = rules
        code = (outline.blocks.flatMap(\.lines) + outline.prose.flatMap(\.code)).joined(separator: "\n")
    }

    /// One problem for each unused setting, at the place where it is written.
    var problems: [RunbookProblem] {
        rules.settings.isBorrowed
            ? [] : rules.settings.values.compactMap(problem) + rules.settings.hosts.compactMap(problem)
    }

    private func problem(_ value: PlaceholderValue) -> RunbookProblem? {
        guard !value.spellings.isEmpty, !isFound(value.spellings, in: code, as: .placeholder) else {
            return nil
        }
        let bare = value.key.filter { !"`<>{} ".contains($0) }
        let block = Block(file: "", language: "", script: code, firstLine: 1, lastLine: 1)
        let placeholders =
            block.placeholders.map { "<\($0.name)>" } + block.standIns(wording: rules.wording).map(\.text)
        let open = placeholders.filter { text in
            !rules.settings.values.contains { $0.spellings.contains(text) }
        }
        let nearest = NearestName.to(value.key, among: open) ?? NearestName.to("<\(bare)>", among: open)
        // A program may read a variable from its environment, without the runbook mentioning it.
        guard value.variable == nil || nearest != nil && !code.has("$" + bare) && !code.has("${" + bare)
        else { return nil }
        let hint =
            nearest.map { "the nearest is `\($0)`" }
            ?? (isFound([bare], in: code, as: .placeholder)
                ? "to replace the plain word, write the key in backquotes: \"`\(bare)`\""
                : self.hint(for: bare))
        return value.origin.problem("the value for \(value.key) replaces nothing in \(outline.name); \(hint)")
    }

    private func problem(_ host: HostAlias) -> RunbookProblem? {
        let settings = rules.settings.values.map(\.canonical) + rules.placed.compactMap(\.rule.on)
        let name = host.machine == HostAlias.operatorSide ? host.written.withoutUser : host.written
        guard !isFound([name], in: ([code] + settings).joined(separator: "\n"), as: .host) else { return nil }
        return host.origin.problem(
            "no command of \(outline.name) names the host \(host.written); \(hint(for: name))")
    }

    private func isFound(_ texts: [String], in whole: String, as kind: Replacement.Kind) -> Bool {
        !Replacement(texts.map { ($0, "") }, of: kind).matches(in: Array(whole.utf8)).isEmpty
    }

    private func hint(for name: String) -> String {
        let words = code.split { !$0.isLetter && !$0.isNumber && !"._-@".contains($0) }.map(String.init)
        let candidates = Set(words + words.map(\.withoutUser)).filter { abs($0.count - name.count) < 8 }
        return NearestName.to(name, among: candidates).map { "the nearest is `\($0)`" } ?? "remove it"
    }
}
