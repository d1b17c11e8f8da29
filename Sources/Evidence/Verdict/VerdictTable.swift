extension VerdictList {
    /// The verdicts as a table for a terminal, in colour only if asked for.
    ///
    /// There is one row for each case, then the reason of each case that has not passed or was not run, the notes, what
    /// the provider cannot represent, and the counts.
    public func table(color: Bool = false) -> String {
        guard !verdicts.isEmpty || !skipped.isEmpty else { return "run \(run): no case was begun\n" }
        let header = ["CASE", "VERDICT", "OUTAGE", "RECOVERY", "LOST"]
        let rows = verdicts.map(Self.cells)
        let skippedRows = skipped.map { [Self.name($0).withoutControls, "not run", "-", "-", "-"] }
        let widths = header.indices.map { column in
            ([header] + rows + skippedRows).map { $0[column].count }.max() ?? 0
        }
        var lines = [Self.line(header, widths: widths)]
        for (verdict, row) in zip(verdicts, rows) {
            let paint = color ? Self.color(of: verdict.result) : nil
            lines.append(Self.line(row, widths: widths, paint: paint))
        }
        lines += skippedRows.map { Self.line($0, widths: widths) }
        for paragraph in [remarks, providers] where !paragraph.isEmpty {
            lines += [""] + paragraph.map(\.withoutControls)
        }
        var counts = Verdict.Result.allCases.map { result in
            "\(verdicts.count { $0.result == result }) \(result.rawValue)"
        }
        if !skipped.isEmpty { counts.append("\(skipped.count) not run") }
        lines += ["", "run \(run): \(counts.joined(separator: ", "))"]
        if verdicts.contains(where: { $0.mutation != nil }) {
            lines.append("a mutated drill counts for neither the gate nor the map")
        }
        if verdicts.contains(where: { $0.sandbox.wallLowered == true }) {
            lines.append("DRILL_WALL=lowered was set: the gate accepts none of these verdicts")
        }
        let reachable = Set(verdicts.flatMap { $0.sandbox.reachableHosts ?? [] }).sorted()
        if !reachable.isEmpty {
            lines.append(
                "the lab could reach \(reachable.joined(separator: ", ").withoutControls): the gate accepts that only by a grant"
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

    /// Why cases did not pass or were not run, and the verdicts' notes.
    private var remarks: [String] {
        let reasons = verdicts.filter { $0.result != .passed }
            .map { "\($0.result.rawValue): \(Self.name($0)): \($0.reason)" }
        let needs = skipped.map {
            "not run: \(Self.name($0)): needs \($0.missingCapabilities.joined(separator: ", ")); "
                + "run it with: \($0.command)"
        }
        let notes = verdicts.flatMap { verdict in
            (verdict.notes ?? []).map { "note: \(Self.name(verdict)): \($0)" }
        }
        var warned: Set<String> = []
        let warnings = verdicts.flatMap { verdict in
            (verdict.warnings ?? []).map { "warning: \(verdict.drill): \($0)" }
        }
        return reasons + needs + notes + warnings.filter { warned.insert($0).inserted }
    }

    /// Each provider that names limits, with them.
    private var providers: [String] {
        var seen: Set<String> = []
        return verdicts.map(\.sandbox).flatMap { sandbox -> [String] in
            guard let limits = sandbox.providerLimits, seen.insert(sandbox.provider).inserted else {
                return []
            }
            let heading =
                "provider \(sandbox.providerDescription)" + (limits.isEmpty ? "" : ", with these limits:")
            return [heading] + limits.map { "  \($0)" }
        }
    }

    private static func name(_ skipped: SkippedCase) -> String { "\(skipped.drill) / \(skipped.case)" }

    private static func name(_ verdict: Verdict) -> String {
        "\(verdict.drill) / \(verdict.case)" + (verdict.mutation.map { " [\($0)]" } ?? "")
    }

    private static func cells(_ verdict: Verdict) -> [String] {
        let outages = verdict.outageSeconds.sorted { $0.key < $1.key }.map { store, seconds in
            "\(store) \(seconds?.asTime ?? "not back")"
        }
        let recovery = verdict.recoverySeconds?.asTime ?? "-"
        let budget = verdict.budgetSeconds.map { " of \($0.asTime)" } ?? ""
        let gone = verdict.ledger.conceded > 0 ? ", \(verdict.ledger.conceded) conceded" : ""
        let unread = verdict.unreadStores.map { "; not read back: \($0.joined(separator: ", "))" } ?? ""
        let lost = verdict.ledger.lost.map { "\($0) of \(verdict.ledger.acknowledged)\(gone)\(unread)" }
        return [
            name(verdict), verdict.result.rawValue, outages.isEmpty ? "-" : outages.joined(separator: ", "),
            recovery + budget, lost ?? (verdict.kind == .gate ? "-" : "not read back"),
        ].map(\.withoutControls)
    }

    /// One row; `paint` is the colour of the verdict, whose escape codes do not count for the column's width.
    private static func line(_ cells: [String], widths: [Int], paint: String? = nil) -> String {
        var text = ""
        for (column, cell) in cells.enumerated() {
            let painted = if column == 1, let paint { "\u{1b}[\(paint)m\(cell)\u{1b}[0m" } else { cell }
            let isLast = column == cells.count - 1
            text += painted + (isLast ? "" : String(repeating: " ", count: widths[column] - cell.count + 2))
        }
        return text
    }

    private static func color(of result: Verdict.Result) -> String {
        switch result {
        case .passed: "32"
        case .failed: "31"
        case .unproven: "33"
        }
    }
}
