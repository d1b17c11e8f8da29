/// Makes sections of a runbook's headings, for one case or for all.
final class SectionBuilder: Sendable {
    let outline: Outline
    let rules: RuleBook
    let plan: StepPlan
    /// Each sequence of numbered headings, keyed by the line of every heading in it.
    let sequences: [Int: [Label]]
    private let setting: ValueSetting
    private let context: Section.Context
    private let operatorHosts: Set<String>

    init(text: String, name: String, folder: String, settings: RunbookSettings) throws(RunbookError) {
        outline = Outline(text: text, name: name, reading: settings.reading)
        rules = try RuleBook(settings, for: outline)
        plan = StepPlan(outline, rules: rules)
        let rows = plan.siblings.flatMap(\.sequences).filter { $0[0].level != nil }
        sequences = Dictionary(rows.flatMap { row in row.map { ($0.line, row) } }) { first, _ in first }
        setting = ValueSetting(rules.settings)
        context = Section.Context(
            shell: settings.shell, values: rules.settings.values, folder: folder, files: settings.files,
            startsInRepository: settings.lab.startsInRepository)
        operatorHosts = Self.operatorHosts(in: plan, aliases: rules.settings.hosts)
    }

    /// A section for every heading, in the order of the file.
    func sections() -> [Section] {
        var sections: [Section] = []
        // From last to first, so that a heading's nested sections exist before it.
        var later: [Section] = []
        for heading in outline.headings.reversed() {
            var nested: [Section] = []
            while let next = later.last, next.level > heading.level ?? 0 { nested.append(later.removeLast()) }
            let section = section(of: [heading], titled: heading.title, case: nil, subsections: nested)
            later.append(section)
            sections.append(section)
        }
        return sections.reversed()
    }

    /// The problems before the first heading, and the steps there, which no section runs.
    func problemsBeforeSections() -> [RunbookProblem] {
        let lines = 0...(outline.headings.first?.line ?? .max) - 1
        let stray = plan.entries.on(lines, by: \.step.position).map { entry in
            RunbookProblem(
                file: outline.name, line: entry.step.position,
                message:
                    "this step comes before the first heading, so no section runs it; put it under a heading"
            )
        }
        return (problems(of: plan.findings.on(lines, by: \.line)) + stray).sorted {
            ($0.line ?? 0) < ($1.line ?? 0)
        }
    }

    /// One section from consecutive headings; without a case it has all cases' steps, and cannot run if they differ.
    func section(of labels: [Label], titled title: String, case name: String?, subsections: [Section] = [])
        -> Section
    {
        let entries = labels.flatMap { plan.entries.on($0.lines, by: \.step.position) }
        let tracker = LoginTracker(
            entries.compactMap { chosen($0, for: name) }, setting: setting,
            isWide: rules.settings.reading == .wide, isStrict: context.shell == .strict,
            operatorHosts: operatorHosts, sshUsers: rules.settings.lab.users)
        var findings = labels.flatMap { label in
            plan.findings.on(label.lines, by: \.line).filter { finding in
                // A title that reads like an alternative is no problem if a drill plays that heading on its own.
                let isOwnTitle =
                    finding.line == label.line && [.alternative, .doNotRun].contains(finding.kind)
                return !isOwnTitle && (finding.isNote || takes(rules.rule(at: finding.line), name))
            }
        }
        findings += tracker.findings + tracker.steps.flatMap(\.blocks).flatMap(standIns)
        if name == nil, let line = firstChoice(in: labels) {
            findings.append(
                RunbookFinding(
                    .refused, .alternative, line: line,
                    "these steps depend on the case, but no case is selected"))
        }
        findings = findings.inOrder
        return Section(
            file: outline.name, title: title, level: labels[0].level ?? 6, line: labels[0].line,
            lastLine: labels.map(\.lines.upperBound).max() ?? 0, source: labels.map(source).joined(),
            steps: tracker.steps, subsections: subsections, problems: problems(of: findings),
            findings: findings,
            context: context)
    }

    /// The first line that only some of the cases play.
    func firstChoice(in labels: [Label]) -> Int? {
        guard !rules.placed.isEmpty else { return nil }
        return labels.lazy.flatMap(\.lines).first { rules.rule(forCommandAt: $0).cases != nil }
    }

    private func source(of label: Label) -> String {
        let text = outline.source.text(label.lines)
        let beside = rules.canonical(for: label.lines, text: text)
        return beside.isEmpty ? text : text + "\n<!-- settings:\n\(beside.joined(separator: "\n"))\n-->\n"
    }

    private func problems(of findings: some Sequence<RunbookFinding>) -> [RunbookProblem] {
        findings.filter { $0.weight == .refused }.map {
            RunbookProblem(file: outline.name, line: $0.line, message: $0.message)
        }
    }

    private func takes(_ rule: StepRule, _ name: String?) -> Bool {
        guard let name, let cases = rule.cases else { return true }
        return cases.contains(name)
    }

    /// The entry as one case plays it, with each skipped command turned into a comment; nil if the case skips it all.
    private func chosen(_ entry: StepPlan.Entry, for name: String?) -> StepPlan.Entry? {
        guard takes(entry.rule, name) else { return nil }
        guard let block = entry.step.block, !rules.placed.isEmpty else { return entry }
        var entry = entry
        let lines = block.numberedLines.dropLast().map { line, text in
            let rule = rules.rule(forCommandAt: line)
            return rule.run != .never && takes(rule, name) ? text + "\n" : "# not run: \(text)\n"
        }
        entry.step = entry.step.replacing(script: lines.joined())
        return entry
    }

    private func standIns(in block: Block) -> [RunbookFinding] {
        block.standIns(wording: rules.wording).map { text, line, likelihood in
            let isRefused = likelihood == .certain || likelihood == .likely && rules.settings.reading == .wide
            return RunbookFinding(
                isRefused ? .refused : likelihood == .slight ? .note : .undrillable, .placeholder, line: line,
                Placeholder.unbound(text)
                    + (likelihood == .certain ? "" : ", or map it to itself if it is not a placeholder"),
                suggest: .entry(of: "values", key: text, value: "VALUE"))
        }
    }

    /// The prompt hosts that mean the operator's computer: set so, named like one, or the first host if it runs `ssh`.
    private static func operatorHosts(in plan: StepPlan, aliases: [HostAlias]) -> Set<String> {
        let prompts = plan.entries.flatMap { $0.prompts.sorted { $0.key < $1.key }.map(\.value) }.filter {
            $0.host != nil
        }
        var hosts = Set(prompts.compactMap(\.host)).filter(HostAlias.isOperatorSide)
        if let first = prompts.first?.host,
            prompts.contains(where: { $0.host == first && $0.typed.hasPrefix("ssh ") })
        {
            hosts.insert(first)
        }
        for alias in aliases {
            hosts.remove(alias.machine.withoutUser)
            if alias.machine == HostAlias.operatorSide {
                hosts.insert(alias.written.withoutUser)
            } else {
                hosts.remove(alias.written.withoutUser)
            }
        }
        return hosts
    }
}
