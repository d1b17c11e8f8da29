/// A recovery runbook: a Markdown file read as sections and steps.
///
/// Errors in the text are kept with the section that they are in (`Section.problems`), so that a mistake in one section
/// does not keep the others from being drilled.
package final class Runbook: Sendable {
    /// The file's name for messages, for example `CLUSTER_RECOVERY.md`.
    package let name: String
    /// The path it was read from, or the name if it was made from a text.
    package let path: String
    /// A section for every heading, nested ones too, in the order of the file.
    package let sections: [Section]
    /// The problems before the first heading, which belong to no section.
    package let problemsBeforeSections: [RunbookProblem]
    let builder: SectionBuilder

    /// Whether a step must print what a case has under `mustReport`.
    package var mustReport: Bool { builder.rules.settings.mustReport }

    /// Reads a runbook from a file.
    ///
    /// - Throws: `RunbookError` if there is no such file, or if it is a directory, unreadable, empty or not UTF-8.
    package convenience init(contentsOf path: String) throws(RunbookError) {
        try self.init(contentsOf: path, settings: RunbookSettings())
    }

    /// Reads a runbook from a text; throws if the text is empty.
    package convenience init(text: String, name: String) throws(RunbookError) {
        try self.init(text: text, name: name, settings: RunbookSettings())
    }

    /// Reads a runbook from a file, with its settings; also throws for a setting that matches nothing in it.
    package convenience init(contentsOf path: String, settings: RunbookSettings) throws(RunbookError) {
        try self.init(text: FileText.read(path), readFrom: path, settings: settings)
    }

    convenience init(text: String, readFrom path: String, settings: RunbookSettings) throws(RunbookError) {
        let name = path.split(separator: "/").last.map(String.init) ?? path
        try self.init(text: text, name: name, path: path, settings: settings)
    }

    /// Reads a runbook from a text, with its settings.
    package convenience init(text: String, name: String, settings: RunbookSettings) throws(RunbookError) {
        try self.init(text: text, name: name, path: name, settings: settings)
    }

    private init(text: String, name: String, path: String, settings: RunbookSettings) throws(RunbookError) {
        guard !text.allSatisfy(\.isWhitespace) else {
            throw RunbookError(file: path, "is empty; a runbook needs a heading for each disaster")
        }
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
        builder = try SectionBuilder(text: text, name: name, folder: folder, settings: settings)
        self.name = name
        self.path = path
        sections = builder.sections()
        problemsBeforeSections = builder.problemsBeforeSections()
    }

    /// The section that a drill plays for one case: the one the map names, or the headings that the settings list.
    ///
    /// The section has the map's title. Its digest does not depend on the case.
    package func section(titled title: String, drill: String, case name: String?) throws(RunbookError)
        -> Section
    {
        guard title != Self.noSection else { return try Self.withoutCommands() }
        let labels = try labels(titled: title, drill: drill)
        let nested = labels.count == 1 ? sections.on(labels[0].lines, by: \.line).first?.subsections : nil
        return builder.section(
            of: labels, titled: title.whitespaceNormalised, case: name, subsections: nested ?? [])
    }

    /// The sections that a drill plays, under their own headings; empty if it finds none, or cannot tell which.
    package func sections(titled title: String, drill: String) -> [Section] {
        ((try? labels(titled: title, drill: drill)) ?? []).flatMap {
            sections.on($0.line...$0.line, by: \.line)
        }
    }

    func labels(titled title: String, drill: String) throws(RunbookError) -> [Label] {
        let title = title.whitespaceNormalised
        if let played = builder.rules.played[drill] ?? builder.rules.played[title] { return played }
        if builder.rules.settings.reading == .wide {
            let found = builder.outline.labels(titled: title)
            if found.count == 1 { return found }
        }
        let line = try section(titled: title).line
        return builder.outline.labels.on(line...line, by: \.line).filter { $0.level != nil }
    }

    /// The only section with this title; white space is normalised before the comparison.
    ///
    /// - Throws: `RunbookError` with all titles if there is no such section, and with the lines if there are several,
    ///   because a drill must not guess which one is meant.
    package func section(titled title: String) throws(RunbookError) -> Section {
        let found = sections(titled: title)
        if found.count == 1 { return found[0] }
        if found.isEmpty {
            let titles = sections.map { "\"\($0.title)\"" }.joined(separator: ", ")
            let known = titles.isEmpty ? "it has no heading at all" : "it has \(titles)"
            throw RunbookError(file: path, "no section is titled \"\(title)\"; \(known)")
        }
        let lines = found.map { "\($0.line)" }.joined(separator: " and ")
        throw RunbookError(
            file: name, line: found[1].line,
            "several sections are titled \"\(title)\", at lines \(lines); give each its own title")
    }

    /// All sections with this title; white space is normalised before the comparison.
    package func sections(titled title: String) -> [Section] {
        (builder.outline.titled[title.whitespaceNormalised] ?? []).filter { $0.level != nil }.flatMap {
            sections.on($0.line...$0.line, by: \.line)
        }
    }
}
