import Basics

/// Describes the harmless differences between the old and the new version of one item.
///
/// Lost data is not described here, because ``SurveyComparison`` judges that.
struct ItemEdit {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    let kept: KeptData
    let churn: Churn

    /// One short phrase for each difference, such as `restarted` or `3 rows added`.
    var phrases: [String] { restartPhrases + editedSettings + growthPhrases }

    private var isData: Bool { kept.data.ids.contains(old.id) }

    private var restartPhrases: [String] {
        func differs(_ key: String) -> Bool { old.about[key] != new.about[key] }
        guard old.states.contains(.runs), new.states.contains(.runs) else { return [] }
        return switch old.kind {
        case .machine where differs("boot"): ["rebooted"]
        case .container where differs("image"): ["now runs \(new.about["image", default: ""])"]
        case .container where differs("pid"), .unit where differs("start"): ["restarted"]
        default: []
        }
    }

    // MARK: Settings

    private var editedSettings: [String] {
        let ignored = unreportedChanges
        let hiddenParts = partsOfAddedOrDroppedColumns
        let changes = ItemComparison(old: oldSettings, new: new, ignoring: ignored).changes
        let changed = changes.compactMap { phrase(for: $0, hiding: hiddenParts) }
        let allPhrases = changed + addedParts(hiding: hiddenParts) + addedStates
        return allPhrases.isEmpty ? [] : showingValues(in: allPhrases.distinct, ignoring: ignored)
    }

    /// The old item without its data, so that a comparison finds only the differences in its settings.
    private var oldSettings: LabSurvey.Item {
        guard isData else { return old }
        let content = old.onlyContent
        var settings = old
        settings.count = nil
        settings.rows = nil
        settings.position = nil
        settings.facts = old.facts.filter { name, _ in content.facts[name] == nil }
        // A Kubernetes Secret keeps all its fields, because its passwords cannot be told from its settings here.
        if !old.isKubernetesSecret {
            settings.parts = old.parts.filter { name, _ in content.parts[name] == nil }
        }
        return settings
    }

    private var unreportedChanges: Churn.Changes {
        var ignored = churn.changes[old.id] ?? Churn.Changes()
        ignored.aspects.insert(.lines)
        // If a systemd unit has exited by itself, do not report that the change has stopped it.
        if kept.endedUnits.contains(old.id) { ignored.aspects.insert(.state(LabSurvey.State.runs.rawValue)) }
        return ignored
    }

    /// The report lists each of these columns separately, so the line for the table leaves them out.
    private var partsOfAddedOrDroppedColumns: [String] {
        let columns = old.columns(missingFrom: new) + new.columns(missingFrom: old)
        return columns.map { "column \($0)" }
    }

    private func isShown(part: String, hiding hidden: [String]) -> Bool {
        // The survey records some parts twice, for example as `column fax` and as `the definition of column fax`.
        let repeatsOtherPart = part.hasPrefix("the entries of ") || part.hasPrefix("the definition of ")
        return !repeatsOtherPart && !hidden.contains(part) && !ChartVersions.isLabel(part)
    }

    private func phrase(for change: ItemChange, hiding hidden: [String]) -> String? {
        switch change {
        case .otherFact("content", _, _), .otherFact("size", _, _), .otherRows, .fewer, .repeated: "edited"
        case .otherPart(let name): isShown(part: name, hiding: hidden) ? "\(name) changed" : nil
        case .lostPart(let name): isShown(part: name, hiding: hidden) ? "\(name) removed" : nil
        default: change.words(for: old.kind)
        }
    }

    private func addedParts(hiding hidden: [String]) -> [String] {
        guard old.kind != .repository else { return [] }
        let newNames = new.parts.keys.filter { old.parts[$0] == nil }
        let shownNames = newNames.filter {
            isShown(part: $0, hiding: hidden) && !Self.isFilledInByKubernetes($0)
        }
        return shownNames.sorted().map { "\($0) added" }
    }

    /// Whether Kubernetes usually chooses the value of this field itself, as it does for a Service's IP address.
    ///
    /// Only the survey after a change records these fields. So they look new, although the change has not added them.
    private static func isFilledInByKubernetes(_ field: String) -> Bool {
        field.contains(/^(spec\.clusterIP|the node port|its caBundle)/)
    }

    private var addedStates: [String] {
        guard churn.motions[old.id] == nil else { return [] }
        let states = new.states.filter { !old.states.contains($0) }
        return states.map { "now \($0.rawValue)" }
    }

    /// Replaces a phrase such as `replicas changed` by `replicas changed from 2 to 3`.
    private func showingValues(in phrases: [String], ignoring ignored: Churn.Changes) -> [String] {
        let edits = (new.plainValues ?? [:]).compactMap { name, value -> ValueEdit? in
            let isShown = !ignored.aspects.contains(.part(name)) && !ChartVersions.isLabel(name)
            let oldValue = old.plainValues?[name]
            return isShown && oldValue != value ? ValueEdit(name: name, old: oldValue, new: value) : nil
        }.sorted()
        let replacedPhrases = edits.flatMap { ["\($0.name) changed", "\($0.name) added"] }
        return edits.filter(\.isOfFirstInterest).map(\.phrase)
            + phrases.filter { !replacedPhrases.contains($0) }
            + edits.filter { !$0.isOfFirstInterest }.map(\.phrase)
    }

    // MARK: Added data

    private var growthPhrases: [String] {
        guard !churn.hasGrown(old), !old.hasTestRecordsOfDrill else { return [] }
        if let oldCount = old.count, let newCount = new.count, newCount > oldCount {
            return ["\((newCount - oldCount).counting(old.kind.member)) added"]
        }
        if let addedLineCount { return ["\(addedLineCount.counting("line")) added"] }
        return filledCellPhrases
    }

    /// The number of lines that the change has added to a data file.
    ///
    /// It is nil if no line was added, or if a line was lost. It is also nil if the file changes in a quiet run.
    private var addedLineCount: Int? {
        guard let oldLines = old.lines, let newLines = new.lines, isData, churn.changes[old.id] == nil else {
            return nil
        }
        guard oldLines != newLines, oldLines.count(missingFrom: newLines) == 0 else { return nil }
        return newLines.count(missingFrom: oldLines)
    }

    private var filledCellPhrases: [String] {
        guard let columns = old.columns, old.cells != new.cells else { return [] }
        return columns.compactMap { column in
            guard let oldCount = old.values(of: column)?.values.count,
                let newCount = new.values(of: column)?.values.count, newCount > oldCount
            else { return nil }
            return "\((newCount - oldCount).counting("empty cell")) of \(column) filled"
        }
    }
}
