/// What the user can do about each finding.
///
/// A user who follows it must not end up with a drill that cannot fail. So a loss is never offered a declaration, a
/// check comes before one, and none is wider than its finding.
extension SurveyComparison {
    private static let mostNotes = 8

    /// One note for all that is lost, one for all that may be intended, and one for each thing that was not seen.
    package var advice: [String] {
        let losses = differences.filter { !$0.mayBeIntended }
        let isService = { (one: ItemFinding) in
            one.lapse != nil || one.changes.allSatisfy { if case .state = $0.aspect { true } else { false } }
        }
        // A server that cannot start needs a repair, and no other reader.
        let broken = Set(differences.filter { $0.lapse != nil }.map(\.item.id))
        let notes =
            Self.note(
                on: losses.filter { !isService($0) },
                "Fix the runbook or the backup. Data is lost or damaged in")
            + Self.note(
                on: losses.filter(isService), "Add a step to the runbook that makes this work as before:")
            + Self.advice(onChanged: differences.filter(\.mayBeIntended))
            + unseen.filter { !broken.contains($0.item.id) }.map(advice(onUnseen:))
        guard notes.count > Self.mostNotes else { return notes }
        return notes.prefix(Self.mostNotes) + ["Begin with these. The report lists all other findings."]
    }

    private static func note(on findings: [ItemFinding], _ words: String) -> [String] {
        let names = findings.prefix(3).map { "`\($0.item.label)`" }.joined(separator: ", ")
        let more = findings.count > 3 ? " and \(findings.count - 3) more" : ""
        return findings.isEmpty ? [] : ["\(words) \(names)\(more)."]
    }

    private static func advice(onChanged findings: [ItemFinding]) -> [String] {
        guard let first = findings.first else { return [] }
        // Nobody means to change so many things, and would not read their entries.
        guard findings.count <= MaskLimit.few else { return note(on: findings, "Have the runbook restore") }
        let entries = findings.flatMap {
            $0.newHome == nil ? aspects(of: $0).map($0.item.label) : [$0.item.label]
        }
        guard findings.count == 1, first.newHome == nil else {
            return [
                "Check that each of these changes is intended, and have the runbook undo the others. Then add `mayDiffer: \(list(entries))` to the case. The drill no longer compares what these entries name."
            ]
        }
        let what = aspects(of: first).map(\.name).joined(separator: " and ")
        return [
            "Have the runbook restore the \(what) of `\(first.item.label)`. If the change is intended, add "
                + "`mayDiffer: \(list(entries))` to the case. Then the drill no longer notices a wrong \(what) there."
        ]
    }

    private static func aspects(of finding: ItemFinding) -> [Aspect] {
        var names: Set<String> = []
        return finding.changes.flatMap { change -> [Aspect] in
            if case .otherRows(_, _, let columns) = change, !columns.isEmpty {
                columns.map(Aspect.column)
            } else {
                [change.aspect]
            }
        }.filter { names.insert($0.name).inserted }
    }

    private func advice(onUnseen finding: ItemFinding) -> String {
        let item = finding.item
        guard item.kind != .machine else {
            return "Run the case again, since the files of \(item.name) could not be read."
        }
        if case .masked(let masked) = finding.doubt {
            let aspects = masked.columns.isEmpty ? [.content] : masked.columns.map(Aspect.column)
            return
                "Check `\(item.label)` with an `expect` of the case, and then add `mayDiffer: \(Self.list(aspects.map(item.label)))`."
        }
        let tried = failedDumps.first { one in
            one.place == item.place
                && one.paths?.contains {
                    "\($0)/".hasPrefix("\(item.name)/") || item.name.hasPrefix("\($0)/")
                } == true
        }
        let run = "run: A COMMAND THAT PRINTS ONE RECORD ON EACH LINE"
        var entry = "\(Self.quoted(item.label)): {\(run)}"
        if item.kind.isInFolder, item.name.hasPrefix("/") {
            let path =
                finding.doubt == .renamed
                ? String(item.name[..<(item.name.lastIndex(of: "/") ?? item.name.endIndex)]) : item.name
            entry =
                "\(Self.quoted(tried?.what ?? path)): {on: \(item.place), folders: \(Self.list(tried?.paths ?? [path])), \(run)}"
        }
        return (tried.map { "The reader for \($0.what) was tried, and has failed: \($0.reason). " } ?? "")
            + "To check `\(item.label)`, add `baseline: {\(entry)}` to the manifest. "
            + "If you do not need its data, add `mayDiffer: \(Self.list([item.label(of: .content)]))` to the case instead. "
            + "Then the drill no longer notices if that data is old or empty."
    }

    private static func list(_ labels: [String]) -> String {
        "[\(labels.map(quoted).joined(separator: ", "))]"
    }

    private static func quoted(_ label: String) -> String {
        "\"\(label.replacing("\\", with: "\\\\").replacing("\"", with: "\\\""))\""
    }
}
