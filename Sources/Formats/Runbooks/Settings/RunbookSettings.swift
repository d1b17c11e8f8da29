package import StrictYAML

/// The settings for a runbook: the `runbook:` mapping of a profile's manifest.
///
/// With the default value a runbook is read and run as if there were no manifest.
package struct RunbookSettings: Sendable, Hashable {
    /// Which parts of the text are steps.
    package enum Reading: String, Sendable, CaseIterable {
        /// Only fences marked `sh`, `bash` or `shell`, exactly as written.
        case standard
        /// Whatever a person would type: other fences, indented blocks, lines after a prompt, logins.
        case wide
    }

    /// What a command's exit status means.
    package enum Shell: String, Sendable, CaseIterable {
        /// As under `set -euo pipefail`: the first failure ends the section.
        case strict
        /// As at a terminal: statuses are shown, and only the lab's health and the ledger decide.
        case asTyped = "as typed"
    }

    /// The headings that a drill plays in place of the one that the map names.
    struct Played: Sendable, Hashable {
        /// The drill's name, or the section's title in the map.
        let name: String
        let headings: [String]
        let origin: Origin
    }

    /// The runbook's path, relative to the manifest's folder.
    package var path = "CLUSTER_RECOVERY.md"
    /// Which parts of the text are steps.
    package var reading = Reading.standard
    /// What a command's exit status means.
    package var shell = Shell.strict
    /// The files and folders that steps may call, relative to the runbook's folder.
    ///
    /// A section's digest has their names only; whoever binds a verdict to a profile adds their contents.
    package private(set) var files: [String] = []
    var watch: Duration?
    var played: [Played] = []
    var values: [PlaceholderValue] = []
    var hosts: [HostAlias] = []
    var rules: [StepRule.Anchored] = []
    var networks: [LabNetwork] = []
    var languages: [Language] = []
    /// Whether a step must print what a case has under `mustReport`.
    package private(set) var mustReport = true
    /// Whether the settings were written for another runbook, so that one which matches nothing is not a mistake.
    package private(set) var isBorrowed = false
    /// Maps production's addresses to the machines' addresses; this belongs to the lab, not to any section.
    package var replacedAddresses: [String: String] = [:]
    package var lab = LabFacts()

    /// The settings of a profile that has none.
    package init() {}

    /// Decodes the `runbook:` mapping; a plain text stands for its `path`.
    package init(_ node: YAMLNode) throws(YAMLError) {
        guard node.isMapping || node.isList || node.isNull else {
            path = try node.string()
            return
        }
        let fields = try node.mapping(keys: [
            "path", "reading", "shell", "watch", "files", "sections", "values", "hosts", "networks", "steps",
            "mustReport", "words",
        ])
        path = try fields["path"]?.string() ?? path
        reading = try fields["reading"]?.choice("reading", of: Reading.self) ?? reading
        shell = try fields["shell"]?.choice("shell", of: Shell.self) ?? shell
        watch = try fields["watch"].map(StepRule.watch)
        files = try (fields["files"]?.oneOrMany() ?? []).map(Self.file)
        played = try (fields["sections"]?.entries() ?? []).map(Self.played)
        values = try (fields["values"]?.entries() ?? []).map(PlaceholderValue.init)
        hosts = try (fields["hosts"]?.entries() ?? []).map(HostAlias.init)
        networks = try (fields["networks"]?.oneOrMany() ?? []).map(LabNetwork.init)
        languages = try (fields["words"]?.entries() ?? []).map(Language.init)
        mustReport = try fields["mustReport"]?.bool() ?? mustReport
        rules = try (fields["steps"]?.list() ?? []).map(StepRule.Anchored.init)
    }

    /// These settings, for the Markdown file `other` that is drilled instead of the runbook `own`.
    ///
    /// For an edited copy, which still has most of the headings, all settings must match. Any other file uses those that do.
    package func lent(from own: String, to other: String) -> RunbookSettings {
        func titles(_ path: String) -> Set<String> {
            let text = (try? FileText.read(path)) ?? ""
            return Set(Outline(text: text, name: path, reading: reading).headings.map(\.title))
        }
        let ownTitles = titles(own)
        var settings = self
        settings.isBorrowed = ownTitles.intersection(titles(other)).count * 2 <= ownTitles.count
        return settings
    }

    /// Whether `sections` says which headings a drill plays.
    package var namesSections: Bool { !played.isEmpty }

    package func namesSections(of title: String) -> Bool { played.contains { $0.name == title } }

    /// Copies the profile's settings about the lab, which apply to any runbook.
    package mutating func inheritLab(from own: RunbookSettings) {
        networks += own.networks
        languages += own.languages
        replacedAddresses = own.replacedAddresses
        lab = own.lab
    }

    /// The paths of `files`, relative to the manifest's folder as `path` is.
    package var filesFromManifest: [String] {
        let folder = path.lastIndex(of: "/").map { path[...$0] } ?? ""
        return files.map { folder + $0 }
    }

    /// How long a command that never ends is watched; nil if such commands are not stopped.
    var watchTime: Duration? {
        watch ?? (reading == .wide || shell == .asTyped ? .seconds(10) : nil)
    }

    private static func file(_ node: YAMLNode) throws(YAMLError) -> String {
        let path = try node.string()
        let parts = path.split(separator: "/").filter { $0 != "." }
        guard !path.hasPrefix("/"), !parts.isEmpty, !parts.contains("..") else {
            throw node.error("`\(path)` is not a file or folder inside the runbook's folder")
        }
        return parts.joined(separator: "/")
    }

    private static func played(_ entry: YAMLMapping.Entry) throws(YAMLError) -> Played {
        let headings = try entry.value.oneOrMany().map { node throws(YAMLError) in
            try node.string().whitespaceNormalised
        }
        guard !headings.isEmpty else { throw entry.keyNode.error("name at least one heading") }
        return Played(name: entry.key.whitespaceNormalised, headings: headings, origin: Origin(entry.keyNode))
    }
}

/// Where a setting was written.
struct Origin: Sendable, Hashable {
    let file: String
    let line: Int

    func problem(_ message: String) -> RunbookProblem {
        RunbookProblem(file: file, line: line, message: message)
    }
}

extension Origin {
    init(_ node: YAMLNode) { self.init(file: node.file, line: node.line) }
}
