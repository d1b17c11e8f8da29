import Runbooks

/// The values that are known only in the sandbox: secrets, and what commands print.
struct StepValues {
    let all: [PlaceholderValue]
    /// The values so far, by key; a value's command runs once, before the first step that needs it.
    private var known: [String: String] = [:]

    init(_ values: [PlaceholderValue], human: SimulatedHuman) {
        all = values
        for value in values {
            switch value.source {
            case .fixed(let text): known[value.key] = text
            case .secret(let name): known[value.key] = human.secret(named: name)
            case .command: break
            }
        }
    }

    subscript(value: PlaceholderValue) -> String? {
        get { known[value.key] }
        set { known[value.key] = newValue }
    }

    /// Whether a shell reads the text as one word and executes no part of it, whatever quotes are around it.
    static func isPlainWord(_ text: String) -> Bool {
        !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._:/@+=,%-".contains($0)) }
    }

    /// Whether the text is plain words with spaces between them, such as `2026-01-31 12:00`.
    static func arePlainWords(_ text: String) -> Bool { isPlainWord(text.replacing(" ", with: "")) }

    /// The values that a step uses, except fixed placeholders, which are in its script already.
    func needed(by step: Step) -> [PlaceholderValue] {
        all.filter { value in isSpelt(value, in: step) || isRead(value, in: step) }
    }

    /// Whether the step's text still has a placeholder for this value.
    func isSpelt(_ value: PlaceholderValue, in step: Step) -> Bool {
        if case .fixed = value.source { return false }
        let spellings = Replacement(value.spellings.map { ($0, "") }, of: .placeholder)
        return step.blocks.contains { !spellings.matches(in: Array($0.script.utf8)).isEmpty }
    }

    private func isRead(_ value: PlaceholderValue, in step: Step) -> Bool {
        guard let name = value.variable else { return false }
        return step.blocks.contains { block in
            block.script.matches(of: /\$\{?(\w+)/).contains { $0.1 == name }
        }
    }

    /// The script with its placeholders replaced by secrets and looked-up values.
    func applied(to script: String) -> String {
        let pairs = all.flatMap { value -> [(old: String, new: String)] in
            if case .fixed = value.source { return [] }
            // A value that is not plain words is passed only as a variable. Its placeholder may remain in a comment.
            return known[value.key].flatMap { text in
                Self.arePlainWords(text) ? value.spellings.map { ($0, text) } : nil
            } ?? []
        }
        return Replacement(pairs, of: .placeholder)(script)
    }

    /// The variables that have a value so far.
    var variables: [(name: String, text: String)] {
        all.compactMap { value in value.variable.flatMap { name in known[value.key].map { (name, $0) } } }
    }

    /// The text with each secret replaced by its name.
    func redacted(_ text: String) -> String {
        all.reduce(text) { text, value in
            guard case .secret(let name) = value.source, let secret = known[value.key], !secret.isEmpty
            else { return text }
            return text.replacing(secret, with: "‹\(name)›")
        }
    }
}
