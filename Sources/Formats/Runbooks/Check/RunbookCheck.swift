/// Checks which sections of a runbook can be drilled, without starting a machine.
package enum RunbookCheck {
    static let noDrill = "no drill tests this section; give it a row in RECOVERY_MAP.md"

    /// A finding for every section that a drill plays or that has anything to do in it, in the order of the lines.
    ///
    /// A heading under a section of the map is part of that section, and has a finding of its own only if the map names it
    /// too. Any other heading is checked without its nested headings, unless those are its numbered steps. Headings that are
    /// numbered in sequence are checked together. `ShellLint` checks syntax and variables.
    ///
    /// - Parameter map: The rows of one profile; nil if there is no map, so that no section lacks its drill.
    package static func findings(runbook: Runbook, map: [RecoveryMap.Row]?, profile: CheckedProfile)
        -> [SectionFinding]
    {
        findings(runbook: runbook, map: map, profile: profile, only: nil)
    }

    /// Like ``findings(runbook:map:profile:)``, but limited to the `chosen` cases, keyed by drill; nil for all.
    package static func findings(
        runbook: Runbook, map: [RecoveryMap.Row]?, profile: CheckedProfile, only chosen: [String: [String]]?
    ) -> [SectionFinding] {
        var profile = profile
        profile.networks = runbook.builder.rules.settings.networks
        let checker = Checker(runbook: runbook, map: map, profile: profile, chosen: chosen)
        let (plays, missing) = checker.plays()
        let unused = checker.unusedSettings(blocking: plays.flatMap(\.rows).map(\.drill))
        guard chosen == nil else { return plays.map(checker.played) + missing + unused }
        var covered = Set(plays.flatMap(\.labels).flatMap(\.lines))
        var others: [SectionFinding] = []
        for section in runbook.sections where !covered.contains(section.line) {
            let whole = runbook.sequence(with: section) ?? (runbook.isOneSequence(section) ? [section] : [])
            var labels = whole.map { Label(title: $0.title, lines: $0.line...$0.lastLine, level: $0.level) }
            if labels.isEmpty || !covered.isDisjoint(with: labels.flatMap(\.lines)) {
                let last = (section.subsections.first?.line ?? section.lastLine + 1) - 1
                labels = [Label(title: section.title, lines: section.line...last, level: section.level)]
            }
            covered.formUnion(labels.flatMap(\.lines))
            others += checker.unplayed(labels)
        }
        return checker.preamble() + (plays.map(checker.played) + others).sorted { $0.line < $1.line }
            + missing + unused
    }
}

private struct Checker {
    /// Consecutive headings, and the rows of the map that drill them.
    struct Play {
        let labels: [Label]
        var rows: [RecoveryMap.Row]
        var findings: [RunbookFinding]
    }

    let runbook: Runbook
    let map: [RecoveryMap.Row]?
    let profile: CheckedProfile
    /// The cases that are asked about, by drill; nil for all.
    let chosen: [String: [String]]?
    private var builder: SectionBuilder { runbook.builder }

    /// The headings that the map's rows drill, and findings for the rows that have no section.
    func plays() -> (plays: [Play], missing: [SectionFinding]) {
        var plays: [Play] = []
        var indices: [[Int]: Int] = [:]
        var missing: [SectionFinding] = []
        for row in map ?? [] where chosen == nil || chosen?[row.drill] != nil {
            guard row.section != Runbook.noSection else { continue }
            let found = candidates(for: row)
            if found.isEmpty { missing.append(self.missing(row)) }
            for play in found {
                if let same = indices[play.labels.map(\.line)] {
                    plays[same].rows.append(row)
                    plays[same].findings += play.findings
                } else {
                    indices[play.labels.map(\.line)] = plays.count
                    plays.append(play)
                }
            }
        }
        return (plays, missing)
    }

    private func candidates(for row: RecoveryMap.Row) -> [Play] {
        if let labels = try? runbook.labels(titled: row.section, drill: row.drill) {
            return [Play(labels: labels, rows: [row], findings: otherSteps(besides: labels, of: row))]
        }
        let similar = builder.outline.labels(titled: row.section)
        return similar.map { label in
            let message =
                similar.first { $0.line != label.line }.map {
                    "line \($0.line) has the same title, so no drill can tell them apart; rename one"
                }
                ?? "\(row.drill) tests \"\(row.section)\", which this title nearly matches; name it under `sections`"
            let finding = RunbookFinding(
                .undrillable, .title, line: label.line, message,
                suggest: similar.count > 1 ? nil : .entry(of: "sections", key: row.drill, value: label.title))
            return Play(labels: [label], rows: [row], findings: [finding])
        }
    }

    /// Raises a question if a drill follows only one of several numbered headings, unless the settings chose that.
    private func otherSteps(besides labels: [Label], of row: RecoveryMap.Row) -> [RunbookFinding] {
        let chosen = builder.rules.played
        guard chosen[row.drill] == nil, chosen[row.section] == nil, let label = labels.first,
            let steps = builder.sequences[label.line]
        else { return [] }
        return [
            RunbookFinding(
                .undrillable, .title, line: label.line,
                "this is one of \(steps.count) numbered headings, and \(row.drill) follows no other; "
                    + "name all that it must follow under `sections`",
                suggest: .headings(of: row.drill, steps.map(\.title)))
        ]
    }

    private func missing(_ row: RecoveryMap.Row) -> SectionFinding {
        let nearest = builder.outline.nearestHeading(to: row.section)
        let hint = nearest.map { " (the nearest is \"\($0.title)\" at line \($0.line))" } ?? ""
        let finding = RunbookFinding(
            .undrillable, .title, line: row.line,
            "\(runbook.path) has no section \"\(row.section)\"\(hint); make the two titles match, "
                + "or name the heading under `sections`",
            suggest: .entry(of: "sections", key: row.drill, value: nearest?.title ?? "HEADING"))
        return SectionFinding(
            file: row.file, title: row.section, line: row.line, drills: [row.drill], findings: [finding],
            part: .missing)
    }

    func played(_ play: Play) -> SectionFinding {
        let cases = play.rows.flatMap { chosen?[$0.drill] ?? $0.cases }
        var result = check(play.labels, cases: cases, drills: play.rows.map(\.drill))
        result.add(play.findings)
        result.demands = play.rows.flatMap { demands(of: $0, on: result.steps) }
        if result.runs.contains(where: \.isEmpty) {
            let which = result.stepCount == 0 ? "" : " in one of its cases"
            result.add([
                RunbookFinding(
                    .undrillable, .doesNothing, line: result.line,
                    "there is no step to follow\(which); give it a shell block or an item")
            ])
        }
        return result
    }

    /// What a step must print in the cases of a row.
    private func demands(of row: RecoveryMap.Row, on steps: [Step]) -> [String] {
        let wanted = profile.mustReport[row.drill] ?? [:]
        return Set(wanted.values).sorted().map { words in
            let cases = wanted.filter { $0.value == words }.keys.sorted().joined(separator: "; ")
            guard builder.rules.settings.mustReport else {
                return
                    "\(row.drill) normally requires a step to print `\(words)`, but `mustReport: false` turns that off"
            }
            let isThere = steps.contains { $0.block?.script.has(words) == true }
            return "\(row.drill) fails unless a step prints `\(words)` in: \(cases)"
                + (isThere ? "" : ". No step has that text; `mustReport: false` turns this check off")
        }
    }

    /// Findings for the entries of `values` and `hosts` that match nothing, grouped by their file.
    func unusedSettings(blocking drills: [String]) -> [SectionFinding] {
        Dictionary(grouping: UnusedSettings(in: builder.outline, rules: builder.rules).problems, by: \.file)
            .sorted { $0.key < $1.key }.map { file, problems in
                let findings = problems.map {
                    RunbookFinding(.undrillable, .setting, line: $0.line ?? 1, $0.message)
                }.inOrder
                return SectionFinding(
                    file: file, title: "(settings)", line: findings[0].line, drills: drills,
                    findings: findings,
                    part: .settings)
            }
    }

    /// A note on the first heading whose prose is in no known language.
    private func notUnderstood(_ labels: [Label]) -> [RunbookFinding] {
        let wording = builder.rules.wording
        let notes = labels.compactMap { label -> RunbookFinding? in
            let prose = builder.outline.prose.on(label.lines, by: \.line).filter { !$0.isTable }.prefix(40)
            // Only the beginning of the prose is looked at.
            let texts = prose.map { one in
                one.code.prefix(100).reduce(String(one.text.prefix(4_000))) { $0.replacing($1, with: "") }
            }
            guard let first = prose.first, !wording.understands(texts.joined(separator: " ")) else {
                return nil
            }
            return RunbookFinding(
                .note, .undecided, line: first.line,
                "this prose was not understood, so warnings, alternatives and host names in it are "
                    + "not detected; read the plan carefully, or add its language under `words`")
        }
        return Array(notes.prefix(1))
    }

    /// Checks headings that no drill plays; empty if there is nothing to do under them.
    func unplayed(_ labels: [Label]) -> [SectionFinding] {
        var result = check(labels, cases: namedCases(in: labels).map(\.name), drills: [])
        guard result.stepCount > 0 || !result.findings.isEmpty else { return [] }
        if map != nil, result.stepCount > 0 || !result.reasons.isEmpty {
            result.add([
                RunbookFinding(.undrillable, .title, line: result.line, RunbookCheck.noDrill)
            ])
        }
        return [result]
    }

    private func check(_ labels: [Label], cases: [String], drills: [String]) -> SectionFinding {
        let title = labels.map(\.title).joined(separator: " + ")
        let named = namedCases(in: labels)
        let names: [String?] = named.isEmpty ? [nil] : Set(cases).sorted()
        let sections = names.map { builder.section(of: labels, titled: title, case: $0) }
        var findings = sections.flatMap { $0.findings + StepCheck(section: $0, profile: profile).findings }
        if !named.isEmpty, let known = map?.flatMap(\.cases) {
            findings += named.filter { !known.contains($0.name) }.map { name, line in
                RunbookFinding(
                    .undrillable, .setting, line: line,
                    "`cases` names \"\(name)\", which the map does not have; it has "
                        + Set(drills.isEmpty ? known : cases).sorted().joined(separator: "; "))
            }
        }
        var result = SectionFinding(
            file: runbook.name, title: title, line: labels[0].line, drills: drills, findings: [],
            cases: names.compactMap(\.self), runs: sections.map(\.steps), order: labels.map(\.lines),
            variables: Set(builder.rules.settings.values.compactMap(\.variable)),
            accepted: builder.rules.accepted)
        result.add(findings + (result.stepCount > 0 ? notUnderstood(labels) : []))
        return result
    }

    /// The cases that the rules name, each with the first line where its rule applies.
    private func namedCases(in labels: [Label]) -> [(name: String, line: Int)] {
        guard builder.firstChoice(in: labels) != nil else { return [] }
        var seen: Set<String> = []
        return labels.flatMap(\.lines).flatMap { line in
            (builder.rules.rule(forCommandAt: line).cases ?? []).filter { seen.insert($0).inserted }.map {
                ($0, line)
            }
        }
    }

    func preamble() -> [SectionFinding] {
        var findings = runbook.problemsBeforeSections.map {
            RunbookFinding(.refused, .markdown, line: $0.line ?? 1, $0.message)
        }
        findings += builder.plan.findings.on(0...(runbook.sections.first?.line ?? .max) - 1, by: \.line)
            .filter { $0.weight != .refused }
        if runbook.sections.isEmpty {
            findings.append(
                RunbookFinding(.refused, .title, line: 1, "there is no heading; each disaster needs its own"))
        }
        guard !findings.isEmpty else { return [] }
        return [
            SectionFinding(
                file: runbook.name, title: "(before the first heading)", line: 1, drills: [],
                findings: findings.inOrder, part: .preamble)
        ]
    }
}
