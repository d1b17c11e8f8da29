/// Something that the author of a runbook should know about one of its lines, with what to do about it.
package struct RunbookFinding: Sendable, Hashable {
    /// What a finding is about; the raw values are those of `--json`.
    package enum Kind: String, Sendable, CaseIterable {
        /// Broken Markdown, such as an unclosed fence.
        case markdown
        /// A missing title, or one numbered step alone.
        case title
        /// A wrong setting.
        case setting
        /// A prompt, an unclear place, or `sudo`, `docker` or a machine's path without a login.
        case prompt, login
        /// A block that may be only one of several ways.
        case alternative
        /// Text that will not run until a setting decides.
        case undecided
        /// A command that never ends.
        case endless
        /// A command that outlives its block.
        case background
        /// A placeholder without a value.
        case placeholder
        /// What `bash -n` refuses, a crontab line, pasted output or `exit 0`.
        case syntax
        /// A name or address of production.
        case production
        /// A block that will not run.
        case notRun = "not-run"
        /// A block that the text warns against.
        case doNotRun = "do-not-run"
        /// A block of comments, or a section without steps.
        case doesNothing = "does-nothing"
        /// A command in a sentence, which will not run.
        case inlineCommand = "inline-command"
        /// A step that is only described in words.
        case proseStep = "prose-step"
        /// An unknown `[HUMAN]` item.
        case manualStep = "manual-step"
        /// An editor, or a command that asks a question.
        case needsPerson = "needs-person"
        /// A variable that ShellCheck finds unset in its login.
        case unsetVariable = "unset-variable"
        /// A command that is not in the image, the tools or `files`.
        case missingProgram = "missing-program"
        /// A name or address outside the lab.
        case unknownHost = "unknown-host"
    }

    /// How serious a finding is.
    package enum Weight: Sendable {
        /// The finding only explains how the text is read.
        case note
        /// No drill starts, unless the settings accept the finding.
        case undrillable
        /// No drill starts, and the section cannot be followed by any other means either.
        case refused
    }

    /// The kinds of content that a note reports as not played.
    enum Omission: String, Sendable, CaseIterable {
        /// A numbered item or heading without a command, or a command that is taken for output.
        case step
        case block
        /// Prose that tells a person what to do.
        case instruction
        /// A block or a command that the author has excluded with `run: never`.
        case excluded
    }

    /// The manifest lines that would resolve a finding.
    enum Suggestion: Sendable, Hashable {
        /// A key of `runbook:` with its value.
        case setting(String, String)
        /// An entry of the mapping `sections`, `values` or `hosts`.
        case entry(of: String, key: String, value: String)
        /// An entry of `sections` with several headings.
        case headings(of: String, [String])
        /// An entry of `steps` for the subject at a line, with the entry's keys as YAML.
        case rule(StepRule.Subject, line: Int, String)
        /// The same entry of `steps` for each of the blocks at these lines.
        case blocks([Int], String)
        case file(String)
        case several([Suggestion])
    }

    /// The line of the runbook, counted from 1.
    package let line: Int
    /// What it is about.
    package let kind: Kind
    /// What was found, and its fix.
    package internal(set) var message: String
    package let weight: Weight
    var suggestion: Suggestion?
    private(set) var omission: Omission?

    init(_ weight: Weight, _ kind: Kind, line: Int, _ message: String, suggest suggestion: Suggestion? = nil)
    {
        self.weight = weight
        self.kind = kind
        self.line = line
        self.message = message
        self.suggestion = suggestion
    }

    /// A note about something that is not played; `omission` is nil if that is probably not a step.
    init(
        omitting omission: Omission?, _ kind: Kind, line: Int, _ message: String,
        suggest suggestion: Suggestion? = nil
    ) {
        self.init(.note, kind, line: line, message, suggest: suggestion)
        self.omission = omission
    }

    /// Whether it only says how the text is read, and leaves the section drillable.
    package var isNote: Bool { weight == .note }

    /// Whether it is about a command in a paragraph, which `run: always` would run.
    var isOfCommandInText: Bool {
        if case .rule(.prose, _, "run: always") = suggestion { isLeftOut } else { false }
    }

    var isOfUnplayedCommand: Bool { isOfCommandInText || [.undecided, .notRun].contains(kind) && !isNote }

    /// Whether the finding is about a possible step that is not played, and that no setting excludes.
    package var isLeftOut: Bool { omission != nil && omission != .excluded }
}

extension Sequence<RunbookFinding> {
    /// Each finding once, by line.
    var inOrder: [RunbookFinding] { Set(self).sorted { ($0.line, $0.message) < ($1.line, $1.message) } }
}

extension StringProtocol {
    /// The beginning of the text in backquotes, for a message.
    var quoted: String {
        let text = prefix(200).whitespaceNormalised
        return "`\(text.count > 60 ? text.prefix(59) + "…" : text[...])`"
    }
}
