import Basics

/// This extension tells the user what to do about each finding.
///
/// An entry in a case's `mayDiffer` switches a comparison off, and too many entries make a drill that cannot fail. So the
/// advice follows three rules:
/// - It never suggests an entry for lost data.
/// - If an item could not be checked, it first suggests a way to check the item, and only then an entry.
/// - A suggested entry allows no more than the finding needs.
extension SurveyComparison {
    private static let mostNotes = 8

    /// The notes for the user: first about losses, then about changes that may be intended, then about unchecked items.
    package var advice: [String] {
        let losses = differences.filter { !$0.mayBeIntended }
        let dataLosses = losses.filter { !$0.isOfBrokenService }
        let serviceLosses = losses.filter { $0.isOfBrokenService && !$0.isOwnedByLease }
        var notes = Self.note(on: dataLosses, "Fix the runbook or the backup. Data is lost or damaged in")
        notes += Self.advice(onLeased: losses.filter(\.isOwnedByLease))
        notes += Self.note(on: serviceLosses, "Add a step to the runbook that makes this work as before:")
        notes += Self.advice(onChanged: differences.filter(\.mayBeIntended))

        // An item that no longer works must be repaired first. So it gets no advice on how to check its data.
        let brokenIDs = Set(differences.filter { $0.lapse != nil }.map(\.item.id))
        for finding in unseen where !brokenIDs.contains(finding.item.id) {
            notes.append(advice(onUnseen: finding))
        }

        guard notes.count > Self.mostNotes else { return notes }
        return notes.prefix(Self.mostNotes) + ["Begin with these. The report lists all other findings."]
    }

    private static func note(on findings: [ItemFinding], _ opening: String) -> [String] {
        guard !findings.isEmpty else { return [] }
        let names = findings.prefix(3).map { "`\($0.item.label)`" }.joined(separator: ", ")
        let more = findings.count > 3 ? " and \(findings.count - 3) more" : ""
        return ["\(opening) \(names)\(more)."]
    }

    private static func advice(onLeased findings: [ItemFinding]) -> [String] {
        let owners = findings.compactMap { $0.item.facts["owner"] }.distinct
        guard let owner = owners.first else { return [] }
        let way =
            owners.count == 1
            ? "as the role \(owner), for example with `pg_restore --role=\(owner)`"
            : "with the owners that it has"
        return ["Load the dump \(way). The app's next login cannot use what an earlier lease owns."]
    }

    private static func advice(onChanged findings: [ItemFinding]) -> [String] {
        guard let first = findings.first else { return [] }
        // A long list of changes is probably not intended, so no entries for `mayDiffer` are suggested for it.
        guard findings.count <= MaskLimit.few else { return note(on: findings, "Have the runbook restore") }
        let entries = findings.flatMap(\.suggestedEntries)
        let hasServiceMoved = first.newHome != nil
        if findings.count > 1 || hasServiceMoved {
            return [
                "Check that each of these changes is intended, and have the runbook undo the others. Then add `mayDiffer: \(list(entries))` to the case. The drill no longer compares what these entries name."
            ]
        }
        let what = first.changedAspects.map(\.name).joined(separator: " and ")
        return [
            "Have the runbook restore the \(what) of `\(first.item.label)`. If the change is intended, add "
                + "`mayDiffer: \(list(entries))` to the case. Then the drill no longer notices a wrong \(what) there."
        ]
    }

    private func advice(onUnseen finding: ItemFinding) -> String {
        let item = finding.item
        guard item.kind != .machine else {
            return "Run the case again, since the files of \(item.name) could not be read."
        }
        let aspects: [Aspect]
        switch finding.doubt {
        case .masked(let masked):
            aspects = masked.columns.isEmpty ? [.content] : masked.columns.map(Aspect.column)
        case .undecided: aspects = finding.changedAspects
        default: return adviceToAddBaseline(for: finding)
        }
        return
            "Check `\(item.label)` with an `expect` of the case, and then add `mayDiffer: \(Self.list(aspects.map(item.label)))`."
    }

    private func adviceToAddBaseline(for finding: ItemFinding) -> String {
        let item = finding.item
        let triedDump = failedDump(for: item)
        let failure = triedDump.map { dump in
            "The reader for \(dump.what) was tried, and has failed: \(dump.reason). "
        }
        let entry = Self.baselineEntry(for: finding, failedDump: triedDump)
        return (failure ?? "")
            + "To check `\(item.label)`, add `baseline: {\(entry)}` to the manifest. "
            + "If you do not need its data, add `mayDiffer: \(Self.list([item.label(of: .content)]))` to the case instead. "
            + "Then the drill no longer notices if that data is old or empty."
    }

    private func failedDump(for item: LabSurvey.Item) -> LabSurvey.Unread? {
        for dump in failedDumps where dump.place == item.place {
            for path in dump.paths ?? [] {
                let isInItem = "\(path)/".hasPrefix("\(item.name)/")
                let isAroundItem = item.name.hasPrefix("\(path)/")
                if isInItem || isAroundItem { return dump }
            }
        }
        return nil
    }

    private static func baselineEntry(for finding: ItemFinding, failedDump: LabSurvey.Unread?) -> String {
        let item = finding.item
        let run = "run: A COMMAND THAT PRINTS ONE RECORD ON EACH LINE"
        let hasAbsolutePath = item.kind.isInFolder && item.name.hasPrefix("/")
        guard hasAbsolutePath else {
            return "\(quoted(item.label)): {\(run)}"
        }
        var path = item.name
        // The finding does not record the new path of a renamed file. So suggest the file's folder.
        if finding.doubt == .renamed, let slash = item.name.lastIndex(of: "/") {
            path = String(item.name[..<slash])
        }
        let name = quoted(failedDump?.what ?? path)
        let folders = list(failedDump?.paths ?? [path])
        return "\(name): {on: \(item.place), folders: \(folders), \(run)}"
    }

    private static func list(_ labels: [String]) -> String {
        "[\(labels.map(quoted).joined(separator: ", "))]"
    }

    private static func quoted(_ label: String) -> String {
        let escaped = label.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
        return "\"\(escaped)\""
    }
}

extension SurveyComparison.ItemFinding {
    fileprivate var isOfBrokenService: Bool {
        if lapse != nil { return true }
        return changes.allSatisfy { change in
            if case .state = change.aspect { true } else { false }
        }
    }

    fileprivate var suggestedEntries: [String] {
        guard newHome == nil else { return [item.label] }
        return changedAspects.map { item.label(of: $0) }
    }

    fileprivate var changedAspects: [Aspect] {
        var aspects: [Aspect] = []
        for change in changes {
            if case .otherRows(_, _, let columns) = change, !columns.isEmpty {
                aspects += columns.map(Aspect.column)
            } else {
                aspects.append(change.aspect)
            }
        }
        var names: Set<String> = []
        return aspects.filter { names.insert($0.name).inserted }
    }
}
