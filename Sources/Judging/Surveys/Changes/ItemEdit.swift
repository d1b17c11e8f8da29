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
    var phrases: [String] { restart + editedSettings + growth }

    private var isData: Bool { kept.data.ids.contains(old.id) }

    /// A phrase for a machine, a container or a unit that was started again; empty for any other item.
    private var restart: [String] {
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
        let ignored = ignoredChanges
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
        // Only the settings should remain, so remove the fields that contain data. A Kubernetes Secret keeps all its
        // fields, because `onlyContent` does not tell its passwords from its settings.
        if !old.isKubernetesSecret {
            settings.parts = old.parts.filter { name, _ in content.parts[name] == nil }
        }
        return settings
    }

    /// The differences of this item that the report does not mention.
    private var ignoredChanges: Churn.Changes {
        // Whatever also changes in a quiet run was not caused by the user's change.
        var ignored = churn.changes[old.id] ?? Churn.Changes()
        // The report says that a file was edited, but does not compare it line by line.
        ignored.aspects.insert(.lines)
        // If a systemd unit has exited by itself, do not report that the change has stopped it.
        if kept.endedUnits.contains(old.id) { ignored.aspects.insert(.state(LabSurvey.State.runs.rawValue)) }
        return ignored
    }

    /// The added and the dropped columns, in the form `column fax`.
    ///
    /// The report lists each of them separately, so the line for the table leaves them out.
    private var partsOfAddedOrDroppedColumns: [String] {
        let columns = old.columns(missingFrom: new) + new.columns(missingFrom: old)
        return columns.map { "column \($0)" }
    }

    /// Whether the report mentions a change in one part of the item, such as `trigger audit`.
    private func isShown(part: String, hiding hidden: [String]) -> Bool {
        // The survey records some parts twice, for example as `column fax` and as `the definition of column fax`.
        let repeatsOtherPart = part.hasPrefix("the entries of ") || part.hasPrefix("the definition of ")
        return !repeatsOtherPart && !hidden.contains(part)
    }

    /// Returns a short phrase for one difference, such as `edited` or `trigger audit changed`.
    ///
    /// `hidden` names the things that the report lists elsewhere, such as `column fax`. For those, the result is nil.
    private func phrase(for change: ItemChange, hiding hidden: [String]) -> String? {
        switch change {
        case .otherFact("content", _, _), .otherFact("size", _, _), .otherRows, .fewer, .repeated: "edited"
        case .otherPart(let name): isShown(part: name, hiding: hidden) ? "\(name) changed" : nil
        case .lostPart(let name): isShown(part: name, hiding: hidden) ? "\(name) removed" : nil
        default: change.words(for: old.kind)
        }
    }

    /// Returns a phrase for each new trigger, index, field or similar part of the item, such as `trigger audit added`.
    ///
    /// - Parameter hidden: The names of the parts that get no phrase.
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

    /// Adds the old and the new value for each changed number, duration or schedule.
    ///
    /// For example, `replicas changed` is replaced by `replicas changed from 2 to 3`.
    private func showingValues(in phrases: [String], ignoring ignored: Churn.Changes) -> [String] {
        let changedValues = (new.plainValues ?? [:]).filter { name, value in
            old.plainValues?[name] != value && !ignored.aspects.contains(.part(name))
        }
        let replacedPhrases = changedValues.keys.flatMap { ["\($0) changed", "\($0) added"] }
        var result = phrases.filter { !replacedPhrases.contains($0) }
        for (name, value) in changedValues.sorted(by: <) {
            if let oldValue = old.plainValues?[name] {
                result.append("\(name) changed from \(oldValue) to \(value)")
            } else {
                result.append("\(name) is now \(value)")
            }
        }
        return result
    }

    // MARK: Added data

    /// Phrases for the rows, lines or cells that were added; empty if the item also grows in a quiet run.
    private var growth: [String] {
        guard !churn.hasGrown(old), !old.hasTestRecordsOfDrill else { return [] }
        if let oldCount = old.count, let newCount = new.count, newCount > oldCount {
            return ["\((newCount - oldCount).counting(old.kind.member)) added"]
        }
        if let addedLineCount { return ["\(addedLineCount.counting("line")) added"] }
        return filledCells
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

    /// One phrase for each column that has more non-empty cells than before.
    private var filledCells: [String] {
        guard let columns = old.columns, old.cells != new.cells else { return [] }
        return columns.compactMap { column in
            guard let oldCount = old.values(of: column)?.values.count,
                let newCount = new.values(of: column)?.values.count, newCount > oldCount
            else { return nil }
            return "\((newCount - oldCount).counting("empty cell")) of \(column) filled"
        }
    }
}
