/// What a drill would do with a section, as lines for a terminal: the steps, what is not run, and the findings.
struct SectionPlan {
    private struct Row {
        let line: Int
        let place: String
        let text: String

        func shown(lineWidth: Int, placeWidth: Int) -> String {
            let indentation = String(repeating: " ", count: lineWidth - String(line).count)
            let padding = String(repeating: " ", count: placeWidth - place.count)
            let beginning = text.count > 80 ? "\(text.prefix(79))…" : text
            return "\(indentation)\(line)  \(place)\(padding)  \(beginning)"
        }
    }

    let section: SectionFinding

    var lines: [String] {
        let location = "\(section.file):\(section.line)"
        guard section.part != .missing, section.part != .settings else { return eachOnce(section.findings) }
        let left = section.findings.filter { $0.isNote && Self.leftOut.contains($0.kind) }
        let others = section.findings.filter { !left.contains($0) }
        let findings = left + others.filter { !$0.isNote } + others.filter(\.isNote)
        let details = steps + section.demands + eachOnce(findings)
        return ["\(location)  \(section.title)  \(verdict)"] + details.map { "    " + $0 }
    }

    private static let leftOut: Set<RunbookFinding.Kind> = [.notRun, .inlineCommand, .proseStep]

    private var verdict: String {
        let omitted = section.omissions.map { kind, count in
            kind == .excluded ? "\(count) with `run: never`" : count.counted(kind.rawValue)
        }
        let played = section.drills + (section.isDrillable ? [section.stepCount.counted("step")] : [])
        let details = [
            played.joined(separator: ", "),
            omitted.isEmpty ? "" : "not played: " + omitted.joined(separator: ", "),
        ].filter { !$0.isEmpty }
        let word =
            switch (section.isDrillable, section.reasons.isEmpty) {
            case (true, _): section.isPartial ? "drillable only in part" : "drillable"
            case (false, true): "no steps"
            case (false, false): "not drillable"
            }
        return details.isEmpty ? word : "\(word) (\(details.joined(separator: "; ")))"
    }

    /// A line for each step; steps that only some cases play come under a header that names those cases.
    private var steps: [String] {
        let all = section.steps.map { (step: $0, rows: Self.rows(of: $0)) }
        let lineWidth = all.flatMap(\.rows).map { "\($0.line)".count }.max() ?? 0
        let placeWidth = all.flatMap(\.rows).map(\.place.count).max() ?? 0
        var lastCases: [String] = section.cases
        return all.flatMap { step, rows -> [String] in
            let cases = zip(section.cases, section.runs).filter { $1.contains(step) }.map(\.0)
            defer { lastCases = cases }
            let header =
                cases == section.cases ? "in every case:" : "only in \(cases.joined(separator: "; ")):"
            let lines = rows.map { $0.shown(lineWidth: lineWidth, placeWidth: placeWidth) }
            return cases == lastCases ? lines : [header] + lines
        }
    }

    private static func rows(of step: Step) -> [Row] {
        let place = step.host.map { (step.logins.last?.user.map { $0 + "@" } ?? "") + $0 } ?? "operator"
        guard let block = step.block else { return [Row(line: step.line, place: "by hand", text: step.item)] }
        let typed = block.numberedLines.map { ($0.line, $0.text.trimmed) }.filter {
            !$0.1.isEmpty && !$0.1.hasPrefix("#")
        }
        let (line, text) = typed.first ?? (block.firstLine, "(only comments)")
        guard let input = step.input else {
            let more = typed.count > 1 ? " …" : ""
            return [
                Row(line: line, place: place + (step.role == .human ? ", by hand" : ""), text: text + more)
            ]
        }
        return [Row(line: line, place: place, text: text.replacing(/\ <<'\w+'$/, with: ""))]
            + input.beginnings.map { Row(line: $0.line, place: "in \(input.program)", text: $0.text) }
    }

    /// One line for each distinct message, at the first runbook line where it occurs.
    private func eachOnce(_ findings: [RunbookFinding]) -> [String] {
        let lines = Dictionary(grouping: findings, by: \.message).mapValues { $0.map(\.line) }
        return findings.filter { lines[$0.message]?.first == $0.line }.map { finding in
            let others = lines[finding.message, default: []].dropFirst().map(String.init)
            let also =
                others.isEmpty
                ? "" : " (also \(others.count == 1 ? "line" : "lines") \(others.joined(separator: ", ")))"
            let kind = finding.kind.rawValue
            let isLabelled =
                finding.isNote
                ? Self.leftOut.contains(finding.kind)
                : finding.message.hasPrefix(kind)
            let label = isLabelled ? "" : finding.isNote ? "note: " : "\(kind): "
            return "\(section.file):\(finding.line)  \(label)\(finding.message)\(also)"
        }
    }
}

extension Int {
    /// "1 step", "2 steps".
    func counted(_ noun: String) -> String { "\(self) \(noun)\(self == 1 ? "" : "s")" }
}
