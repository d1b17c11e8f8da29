import StrictYAML

/// The settings of the manifest and of the runbook's comments, with each rule at the lines that it is about.
struct RuleBook: Sendable {
    /// A rule that has found its subject.
    struct Placed: Sendable {
        let subject: StepRule.Subject
        let lines: ClosedRange<Int>
        let rule: StepRule
    }

    private(set) var settings: RunbookSettings
    let wording: Wording
    /// The headings that a drill or a title of the map plays, in order.
    private(set) var played: [String: [Label]] = [:]
    private(set) var placed: [Placed] = []
    /// Mistakes in `drillctl:` comments; like other mistakes in the text, they affect only their own section.
    private(set) var findings: [RunbookFinding] = []
    /// The kinds of findings that the rules accept, by line.
    private(set) var accepted: [Int: Set<RunbookFinding.Kind>] = [:]
    private var parts: [Int: StepRule] = [:]
    private var commands: [Int: StepRule] = [:]

    /// Finds each rule's lines; throws if a manifest rule matches nothing, since a forbidden block might then run.
    init(_ settings: RunbookSettings, for outline: Outline) throws(RunbookError) {
        self.settings = settings
        wording = Wording(adding: settings.languages, lab: settings.lab)
        var problems: [RunbookProblem] = []
        for directive in outline.directives { read(directive, in: outline) }
        for entry in settings.played {
            let found = entry.headings.map {
                outline.isOneSection ? outline.headings : outline.labels(titled: $0)
            }
            let misses = zip(entry.headings, found).filter { $1.count != 1 }
            problems += misses.map { entry.origin.problem(outline.mismatch($0, $1)) }
            guard misses.isEmpty, !outline.isOneSection || !settings.isBorrowed else { continue }
            played[entry.name] = outline.isOneSection ? outline.headings : Array(found.joined())
        }
        for anchored in settings.rules {
            do throws(RunbookError) {
                let lines = try outline.lines(of: anchored)
                placed.append(Placed(subject: anchored.subject, lines: lines, rule: anchored.rule))
            } catch {
                problems += error.problems
            }
        }
        guard problems.isEmpty || settings.isBorrowed else { throw RunbookError(problems) }
        for one in placed.sorted(by: { $0.lines.count > $1.lines.count }) {
            for line in one.lines {
                if !one.rule.accept.isEmpty { accepted[line, default: []].formUnion(one.rule.accept) }
                if one.subject == .command {
                    commands[line] = commands[line, default: StepRule()].overridden(by: one.rule)
                } else {
                    parts[line] = parts[line, default: StepRule()].overridden(by: one.rule)
                }
            }
        }
        placed.sort { $0.lines.lowerBound < $1.lines.lowerBound }
    }

    /// The rule for the block or paragraph at a line.
    func rule(at line: Int) -> StepRule { parts[line] ?? StepRule() }

    /// The rule for a line of a block, including rules about that single command.
    func rule(forCommandAt line: Int) -> StepRule {
        rule(at: line).overridden(by: commands[line] ?? StepRule())
    }

    /// The settings that affect some lines, in canonical form; empty if there are none.
    ///
    /// Settings for other sections are left out, so that changing them does not outdate this one's verdict.
    func canonical(for lines: ClosedRange<Int>, text: String) -> [String] {
        var said: [String] = []
        if settings.reading != .standard { said.append("reading \(settings.reading.rawValue)") }
        if settings.shell != .strict { said.append("shell \(settings.shell.rawValue)") }
        if let watch = settings.watch { said.append("watch \(watch.components.seconds)") }
        if !settings.mustReport { said.append("mustReport false") }
        said += settings.files.sorted().map { "file \($0.delimited)" }
        let values = settings.values.filter { $0.variable != nil || text.has(anyOf: $0.spellings) }.map(
            \.canonical)
        let rules = parts.isEmpty && commands.isEmpty ? [] : canonicalRules(for: lines)
        let reach = ([text] + values + rules).joined(separator: "\n")
        let hosts = settings.hosts.filter { reach.has($0.written) }.map { "host \($0.written) \($0.machine)" }
        return said + values.sorted() + hosts.sorted() + rules
    }

    /// One entry for each line at which the effective rule changes.
    private func canonicalRules(for lines: ClosedRange<Int>) -> [String] {
        var last = StepRule()
        return lines.compactMap { line in
            let rule = rule(forCommandAt: line)
            defer { last = rule }
            return rule == last ? nil : "from +\(line - lines.lowerBound): \(rule.canonical)"
        }
    }

    private mutating func read(_ directive: Directive, in outline: Outline) {
        do throws(YAMLError) {
            let node = try YAMLNode(parsing: directive.text, file: outline.name)
            let fields = try node.mapping(keys: StepRule.keys + ["plays", "values", "hosts"])
            try add(fields, at: Origin(file: outline.name, line: directive.line))
            let rule = try StepRule(fields)
            let subject = outline.subject(of: directive)
            if rule != StepRule() {
                guard let subject else {
                    throw node.error("nothing follows it; put it above the text that it applies to")
                }
                placed.append(Placed(subject: subject.kind, lines: subject.lines, rule: rule))
            }
            for name in fields["plays"]?.oneOrMany() ?? [] {
                guard let label = subject?.label else { throw node.error("`plays` belongs above a heading") }
                played[try name.string().whitespaceNormalised, default: []].append(label)
            }
        } catch {
            // Report at the next heading: the comment is in the section before, but it configures the one below.
            let line = outline.subject(of: directive)?.label?.line ?? directive.line
            findings.append(
                RunbookFinding(
                    .refused, .setting, line: line, "the comment at line \(directive.line): \(error.message)")
            )
        }
    }

    /// Adds a comment's values and hosts; the manifest takes precedence, since profiles may share a runbook.
    private mutating func add(_ fields: YAMLMapping, at origin: Origin) throws(YAMLError) {
        for entry in try fields["values"]?.entries() ?? []
        where !settings.values.contains(where: { $0.key == entry.key }) {
            var value = try PlaceholderValue(entry)
            value.origin = origin
            settings.values.append(value)
        }
        for entry in try fields["hosts"]?.entries() ?? []
        where !settings.hosts.contains(where: { $0.written == entry.key }) {
            var host = try HostAlias(entry)
            host.origin = origin
            settings.hosts.append(host)
        }
    }
}
