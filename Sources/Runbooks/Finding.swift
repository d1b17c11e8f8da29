/// Something that the author of a runbook should know about one of its lines, with what to do about it.
public struct Finding: Sendable, Hashable {
    /// What a finding is about; the raw values are those of `--json`.
    public enum Kind: String, Sendable, CaseIterable {
        case markdown, title, setting, prompt, login, alternative, undecided, endless, background, placeholder
        case syntax, production
        case notRun = "not-run"
        case doNotRun = "do-not-run"
        case doesNothing = "does-nothing"
        case inlineCommand = "inline-command"
        case proseStep = "prose-step"
        case manualStep = "manual-step"
        case needsPerson = "needs-person"
        case unsetVariable = "unset-variable"
        case missingProgram = "missing-program"
        case unknownHost = "unknown-host"
    }

    /// What follows from a finding.
    package enum Weight: Sendable, Comparable {
        /// It only says how the text is read.
        case note
        /// The check calls the section not drillable; under `schema: 1` and `2` a drill still tries it.
        case warning
        /// The check calls the section not drillable; under `schema: 1` a drill still tries it.
        case undrillable
        /// A step would be typed in the wrong place, or could not be done at all, so no drill starts.
        case blocking
        /// No drill starts, and the section cannot be followed by any other means either.
        case refused
    }

    /// The lines of the manifest that would settle a finding.
    enum Suggestion: Sendable, Hashable {
        /// A key of `runbook:` with its value.
        case setting(String, String)
        /// An entry of the mapping `sections`, `values` or `hosts`.
        case entry(of: String, key: String, value: String)
        /// An entry of `steps` for what stands on a line, with its keys as YAML.
        case rule(StepRule.Subject, line: Int, String)
        /// The same entry of `steps` for the block at each of some lines.
        case blocks([Int], String)
        case file(String)
    }

    /// The line of the runbook, counted from 1.
    public let line: Int
    /// What it is about.
    public let kind: Kind
    /// What was found, and its fix.
    public internal(set) var message: String
    package let weight: Weight
    var suggestion: Suggestion?

    init(_ weight: Weight, _ kind: Kind, line: Int, _ message: String, suggest suggestion: Suggestion? = nil)
    {
        self.weight = weight
        self.kind = kind
        self.line = line
        self.message = message
        self.suggestion = suggestion
    }

    /// Whether it only says how the text is read, and leaves the section drillable.
    public var isNote: Bool { weight == .note }

    /// Whether it notes something that a person might do, and that no setting speaks of.
    package var isLeftOut: Bool {
        isNote && suggestion != nil && [.inlineCommand, .proseStep, .undecided].contains(kind)
    }
}

extension Sequence<Finding> {
    /// Each finding once, by line.
    var inOrder: [Finding] { Set(self).sorted { ($0.line, $0.message) < ($1.line, $1.message) } }
}

extension StringProtocol {
    /// The beginning of the text in backquotes, for a message.
    var quoted: String {
        let text = prefix(200).whitespaceNormalised
        return "`\(text.count > 60 ? text.prefix(59) + "…" : text[...])`"
    }
}
