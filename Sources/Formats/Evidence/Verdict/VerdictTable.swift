extension VerdictList {
    /// The verdicts as a table for a terminal, in colour only if asked for.
    ///
    /// There is one row for each case, then a block for each case that has not passed, the cases that were not run, the
    /// notes, and the counts. A run of one change has no rows: it begins with the verdict and its cause.
    package func table(color: Bool = false) -> String { table(color: color, length: .usual) }

    /// How much of an applied change a table shows.
    package enum Length: Sendable {
        /// If the change has passed, its effects and notes are cut so that the whole output of `apply` fits on a screen.
        case brief
        case usual
        /// Each effect has its own line.
        case full
    }

    package func table(color: Bool, length: Length) -> String {
        guard !verdicts.isEmpty || !skipped.isEmpty else {
            return "run \(run.withoutControls): no case was started\n"
        }
        let header = ["CASE", "VERDICT", "LONGEST OUTAGE", "RECOVERY", "LOST"]
        let rows =
            [header] + verdicts.map(Self.cells)
            + notRun.map { [Self.name($0).withoutControls, "not run", "-", "-", "-"] }
        let widths = Self.widths(of: rows)
        var lines =
            onlyChange.map { Self.heading(of: $0, color: color) }
            ?? rows.flatMap { Self.lines($0, widths: widths, color: color) }
        for paragraph in paragraphs(length) where !paragraph.isEmpty {
            lines += [""] + paragraph.map(\.withoutControls)
        }
        var counts = Verdict.Result.allCases.map { result in
            "\(verdicts.count { $0.result == result }) \(result.rawValue)"
        }
        if !notRun.isEmpty { counts.append("\(notRun.count) not run") }
        if notRun.count < skipped.count { counts.append("\(skipped.count - notRun.count) not applicable") }
        lines += ["", "run \(run.withoutControls): \(counts.joined(separator: ", "))"]
        if verdicts.contains(where: { $0.mutation != nil }) {
            lines.append("a mutated drill counts for neither the gate nor the map")
        }
        if verdicts.contains(where: { $0.sandbox.wallLowered == true }) {
            lines.append("DRILL_WALL=lowered was set: the gate accepts none of these verdicts")
        }
        let reachable = Set(verdicts.flatMap { $0.sandbox.reachableHosts ?? [] }).sorted()
        if !reachable.isEmpty {
            lines.append(
                "the lab could reach \(reachable.joined(separator: ", ").withoutControls): the gate accepts that only with a grant in its policy"
            )
        }
        let dirty = verdicts.count { $0.dirty && $0.finished != nil }
        if dirty > 0 {
            lines.append(
                "the checkout had uncommitted or unbuilt changes in \(dirty) of \(verdicts.count) cases: the gate "
                    + "does not accept their verdicts")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// The line limits of a brief table: for effects and remarks together, and for the remarks alone.
    private static let briefLines = (all: 14, remarks: 5)

    private var onlyChange: Verdict? { notRun.isEmpty ? verdicts.onlyChange : nil }

    /// The verdict of a change, its cause, and what was measured.
    private static func heading(of verdict: Verdict, color: Bool) -> [String] {
        let found = Diagnosis(verdict)
        let result = color ? verdict.result.rawValue.painted(verdict.result.color) : verdict.result.rawValue
        let details =
            (found?.details ?? []) + [verdict.visitOfChange, verdict.measuresOfChange].compactMap(\.self)
        return [result + ": \(name(verdict)): \(found?.headline ?? verdict.reason)".withoutControls]
            + details.map { "  \($0)".withoutControls }
    }

    /// The paragraphs between the table's rows and the counts.
    private func paragraphs(_ length: Length) -> [[String]] {
        let remarks = remarks(withNotesOnLab: length == .full)
        guard length == .brief, verdicts.allSatisfy({ $0.result == .passed }) else {
            let effects = verdicts.map {
                Self.effects(of: $0, within: length == .full ? nil : EffectList.screen)
            }
            guard let onlyChange else {
                return effects + verdicts.map(Self.block) + [remarks, pointerToReport]
            }
            return effects + [Diagnosis(onlyChange).map { ["next: \($0.next)"] } ?? [], remarks]
        }
        var shown = remarks
        if shown.count > Self.briefLines.remarks {
            // Drop notes first, and then warnings from the end.
            let kept = Self.briefLines.remarks - 1
            let warnings = shown.filter { $0.hasPrefix("warning: ") }.prefix(kept)
            let notes = shown.filter { !$0.hasPrefix("warning: ") }.prefix(kept - warnings.count)
            shown =
                Array(notes + warnings) + [
                    "`drillctl report` has \(shown.count - kept) more notes or warnings."
                ]
        }
        return verdicts.map { Self.effects(of: $0, within: Self.briefLines.all - shown.count) } + [shown]
    }

    /// What an applied change has done, or what the section of a drill has left.
    private static func effects(of verdict: Verdict, within limit: Int?) -> [String] {
        guard let change = verdict.change else {
            guard let left = verdict.left else { return [] }
            let shown = left.prefix(limit == nil ? left.count : 5).map { "  + \($0)" }
            let more = left.count > shown.count ? ["  and \(left.count - shown.count) more"] : []
            return ["what \(name(verdict)) has left:"] + shown + more
        }
        let lines = EffectList(of: change, within: limit).text
        guard verdict.survey != nil else {
            return lines.isEmpty ? [] : ["what the change would do:"] + lines.map { "  \($0)" }
        }
        if let night = verdict.badNight {
            let heading =
                night.variant == Verdict.ChangeVariant.takenBack.rawValue
                ? "what a revert leaves:" : "what a second run has done:"
            return verdict.result == .passed || lines.isEmpty ? [] : [heading] + lines.map { "  \($0)" }
        }
        return lines.isEmpty
            ? ["the survey sees no effect of the change"]
            : ["what the change has done:"] + lines.map { "  \($0)" }
    }

    /// Why a case did not pass; empty if it did.
    private static func block(_ verdict: Verdict) -> [String] {
        guard let found = Diagnosis(verdict) else { return [] }
        return ["\(verdict.result.rawValue): \(name(verdict)): \(found.headline)"]
            + (found.details + found.differences + ["next: \(found.next)"]).map { "  \($0)" }
    }

    /// Why cases were not run, and the verdicts' notes and warnings, each once.
    private func remarks(withNotesOnLab: Bool) -> [String] {
        let needs = notRun.map {
            "not run: \(Self.name($0)): needs \($0.missingCapabilities.joined(separator: ", ")); "
                + "run it with: \($0.command)"
        }
        var seen: Set<String> = []
        let warnings = verdicts.flatMap { verdict in
            (verdict.warnings ?? []).map { "warning: \(verdict.drill): \($0)" }
        }
        let advice = verdicts.flatMap { $0.result == .passed ? [] : $0.advice ?? [] }
        let leftOut = advice + (withNotesOnLab ? [] : verdicts.flatMap { $0.change?.notesOnLab ?? [] })
        let notes = verdicts.flatMap { $0.notes ?? [] }.filter { !leftOut.contains($0) }.map { note in
            if onlyChange != nil { return "note: \(note)" }
            let own = verdicts.filter { $0.notes?.contains(note) == true }
            let drills = Set(own.map(\.drill)).sorted().joined(separator: ", ")
            return "note: \(own.count == 1 ? Self.name(own[0]) : "\(own.count) cases of \(drills)"): \(note)"
        }
        return needs + inapplicable + (notes + warnings).filter { seen.insert($0).inserted }
    }

    /// The cases that another provider could run.
    private var notRun: [SkippedCase] { skipped.filter { $0.reason == nil } }

    /// Why variants do not apply, each reason once.
    private var inapplicable: [String] {
        let variants = skipped.filter { $0.reason != nil }
        return Dictionary(grouping: variants) { [$0.badNight?.variant, $0.reason] }.values.map { own in
            let drills = Set(own.map(\.drill)).sorted().joined(separator: ", ")
            let several = "\(own.count) cases of \(drills) [\(own[0].badNight?.variant ?? "")]"
            return "not applicable: \(own.count == 1 ? Self.name(own[0]) : several): \(own[0].reason ?? "")"
        }.sorted()
    }

    private var pointerToReport: [String] {
        Set(verdicts.map(\.sandbox).filter { $0.providerLimits != nil }.map(\.providerDescription)).sorted()
            .map {
                "provider \($0): `drillctl report` shows its limits, and what was compared"
            }
    }

    private static func name(_ skipped: SkippedCase) -> String { "\(skipped.drill) / \(skipped.case)" }

    private static func name(_ verdict: Verdict) -> String {
        "\(verdict.drill) / \(verdict.case)" + (verdict.mutation.map { " [\($0)]" } ?? "")
    }

    private static func cells(_ verdict: Verdict) -> [String] {
        let recovery = verdict.recoverySeconds?.asTime ?? "-"
        let budget = verdict.budgetSeconds.map { " of \($0.asTime)" } ?? ""
        let lost = verdict.hasNoStore == true ? "not measured" : verdict.lostWrites
        let declared =
            verdict.result == .passed ? verdict.survey?.declaredShare.map { ", \($0) declared" } : nil
        // The count of lost writes alone would hide that the change lost other data.
        let hasLosses = (verdict.change?.effects ?? []).contains {
            [.lost, .declared].contains($0.kind) && $0.what != "outage"
        }
        return [
            name(verdict), verdict.result.rawValue + (declared ?? ""), verdict.longestOutage ?? "-",
            recovery + budget,
            hasLosses ? "see below" : lost ?? (verdict.kind == .gate ? "-" : "not read back"),
        ].map(\.withoutControls)
    }

    /// The columns' widths, which fit 120 characters unless single words need more; the name gets what the others leave.
    private static func widths(of rows: [[String]]) -> [Int] {
        func width(of column: Int, limit: Int) -> Int {
            let cells = rows.map { $0[column] }
            let whole = cells.map(\.count).max() ?? 0
            let longestWord = cells.flatMap { $0.split(separator: " ") }.map(\.count).max() ?? 0
            return min(whole, max(limit, longestWord + indent.count))
        }
        let others = rows[0].indices.dropFirst().map { width(of: $0, limit: 26) }
        return [width(of: 0, limit: 120 - others.reduce(0) { $0 + $1 + 2 })] + others
    }

    private static let indent = "  "

    /// One row; a cell that is too wide goes on in further lines, indented.
    private static func lines(_ cells: [String], widths: [Int], color: Bool) -> [String] {
        let parts = zip(cells, widths).map { cell, width in
            cell.count <= width
                ? [cell]
                : cell.wrapped(to: width - indent.count).enumerated().map { $0 == 0 ? $1 : indent + $1 }
        }
        return (0..<(parts.map(\.count).max() ?? 0)).map { row in
            var line = zip(parts, widths).enumerated().map { column, cell in
                let text = row < cell.0.count ? cell.0[row] : ""
                let padded = text.padded(to: cell.1 + 2)
                guard color, column == 1,
                    let result = Verdict.Result(rawValue: String(text.prefix { $0 != "," }))
                else { return padded }
                return text.painted(result.color) + padded.dropFirst(text.count)
            }.joined()
            while line.last == " " { line.removeLast() }
            return line
        }
    }
}
