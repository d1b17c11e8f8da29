import Foundation

/// Compares RECOVERY_MAP.md with the runbooks and the drills.
package struct MapCheck: Sendable {
    /// The map.
    package let map: RecoveryMap
    /// The runbook of each profile; messages name it by its path.
    package let runbooks: [String: Runbook]
    /// The cases that each drill declares, by the drill's name, where all profiles have the same.
    package let drills: [String: [String]]
    /// The cases of each drill, by profile and then by drill, if each profile has its own drills.
    private var drillsByProfile: [String: [String: [String]]] = [:]
    /// The day for which waivers are checked.
    package let today: Day

    /// Prepares a comparison.
    package init(map: RecoveryMap, runbooks: [String: Runbook], drills: [String: [String]], today: Day) {
        self.map = map
        self.runbooks = runbooks
        self.drills = drills
        self.today = today
    }

    /// Prepares a comparison in which drills and cases belong to a profile.
    package init(
        map: RecoveryMap, runbooks: [String: Runbook], drillsByProfile: [String: [String: [String]]],
        today: Day
    ) {
        self.init(map: map, runbooks: runbooks, drills: [:], today: today)
        self.drillsByProfile = drillsByProfile
    }

    /// Everything that is wrong, the map's lines first, then each runbook's.
    package func problems() -> [RunbookProblem] {
        let ofRows = map.rows.flatMap { sectionProblems(of: $0) + drillProblems(of: $0) }
        let ofWaivers = map.waivers.flatMap(problems(of:))
        let ofMap = (ofRows + ofWaivers).sorted { ($0.line ?? 0) < ($1.line ?? 0) }
        // Expired waivers still excuse their sections here, because they are reported themselves, at their own lines.
        return ofMap + unmappedDrills() + uncovered(excusedBy: map.waivers)
    }

    /// Sections that no drill plays and no waiver excuses today.
    package func uncovered() -> [RunbookProblem] {
        uncovered(excusedBy: map.waivers.filter { $0.until >= today })
    }

    private func uncovered(excusedBy waivers: [RecoveryMap.Waiver]) -> [RunbookProblem] {
        runbooks.sorted { $0.key < $1.key }.flatMap { profile, runbook in
            uncovered(in: runbook, of: profile, excusedBy: waivers).map { section in
                RunbookProblem(
                    file: runbook.path, line: section.line,
                    message:
                        "no drill tests \"\(section.title)\" and it has no waiver; give it a row in \(map.name)"
                )
            }
        }
    }

    /// The sections that are waived, and those that have neither a drill nor a waiver.
    package func undrilled() -> [UndrilledSection] {
        let forgotten = runbooks.sorted { $0.key < $1.key }.flatMap { profile, runbook in
            uncovered(in: runbook, of: profile, excusedBy: map.waivers).map { (profile, $0.title, Day?.none) }
        }
        func file(of profile: String) -> URL? {
            runbooks[profile].map { URL(filePath: $0.path).standardizedFileURL }
        }
        return (map.waivers.map { ($0.profile, $0.section, Day?.some($0.until)) } + forgotten).map {
            profile, title, until in
            // Several labs may share a runbook, whose sections need a drill in only one of them.
            let drill = map.rows.first { row in
                row.section == title && file(of: row.profile) == file(of: profile)
            }
            let state: UndrilledSection.State =
                drill.map { .drilled(profile: $0.profile) } ?? until.map {
                    $0 < today ? .ended(on: $0) : .waived(until: $0)
                } ?? .forgotten
            return UndrilledSection(profile: profile, title: title, state: state)
        }
    }

    /// Whether each row's last verdict still holds; rows that do not name exactly one section are left out.
    package func standings() -> [DrillStanding] {
        map.rows.compactMap { row in
            guard let runbook = runbooks[row.profile],
                let section = try? runbook.section(titled: row.section, drill: row.drill, case: nil)
            else { return nil }
            return DrillStanding(row: row, section: section, path: runbook.path)
        }
    }

    private func problem(_ line: Int, _ message: String) -> RunbookProblem {
        RunbookProblem(file: map.name, line: line, message: message)
    }

    /// What is wrong with the section that a line of the map names; nil if exactly one section has that title.
    private func mismatch(profile: String, section: String) -> String? {
        guard let runbook = runbooks[profile] else {
            let known = runbooks.keys.sorted().joined(separator: ", ")
            return "there is no profile \(profile); remove this row, or choose one of: \(known)"
        }
        let found = runbook.sections(titled: section)
        if found.isEmpty {
            return "\(runbook.path) has no section \"\(section)\"; make the two titles match"
        }
        guard found.count > 1 else { return nil }
        let lines = found.map { "\($0.line)" }.joined(separator: " and ")
        return
            "\(runbook.path) has several sections \"\(section)\", at lines \(lines); give each its own title"
    }

    /// What is wrong with the section that a row names; empty if exactly one section has that title.
    package func sectionProblems(of row: RecoveryMap.Row) -> [RunbookProblem] {
        // The manifest may point the drill to other headings than the one that the map names.
        if let runbook = runbooks[row.profile],
            (try? runbook.section(titled: row.section, drill: row.drill, case: nil)) != nil
        {
            return []
        }
        return mismatch(profile: row.profile, section: row.section).map { [problem(row.line, $0)] } ?? []
    }

    private func drillProblems(of row: RecoveryMap.Row) -> [RunbookProblem] {
        var problems: [RunbookProblem] = []
        let twin = map.rows.first { $0.profile == row.profile && $0.drill == row.drill }
        if let twin, twin.line != row.line {
            problems.append(
                problem(
                    row.line,
                    "drill \(row.drill) already tests \"\(twin.section)\" at line \(twin.line); a "
                        + "drill tests only one section of a profile"))
        }
        // A profile that does not exist is reported with the row's section.
        guard let drills = drillsByProfile.isEmpty ? drills : drillsByProfile[row.profile] else {
            return problems
        }
        guard let declared = drills[row.drill] else {
            let known = drills.keys.sorted().joined(separator: ", ")
            return problems + [problem(row.line, "no drill is called \(row.drill); choose one of: \(known)")]
        }
        for name in declared where !row.cases.contains(name) {
            problems.append(problem(row.line, "\(row.drill) also has the case \"\(name)\"; add it"))
        }
        for name in row.cases where !declared.contains(name) {
            problems.append(problem(row.line, "\(row.drill) has no case \"\(name)\"; fix or remove it"))
        }
        return problems
    }

    private func problems(of waiver: RecoveryMap.Waiver) -> [RunbookProblem] {
        var messages: [String] = []
        if let words = mismatch(profile: waiver.profile, section: waiver.section) {
            messages.append(words)
        }
        if waiver.until < today {
            messages.append(
                "the waiver of \"\(waiver.section)\" ended on \(waiver.until); drill the section or waive it again"
            )
        }
        let row = map.rows.first { $0.profile == waiver.profile && $0.section == waiver.section }
        if let row {
            messages.append(
                "\"\(waiver.section)\" is drilled by \(row.drill), at line \(row.line); remove the waiver")
        }
        return messages.map { problem(waiver.line, $0) }
    }

    private func unmappedDrills() -> [RunbookProblem] {
        let mapped = Set(map.rows.map(\.drill))
        let ofProfiles = drillsByProfile.sorted { $0.key < $1.key }.flatMap { profile, drills in
            Set(drills.keys).subtracting(map.rows(profile: profile).map(\.drill)).sorted().map { name in
                RunbookProblem(
                    file: map.name, line: nil,
                    message: "drill \(name) of profile \(profile) follows no section; give it a row")
            }
        }
        return ofProfiles
            + drills.keys.sorted().filter { !mapped.contains($0) }.map { name in
                RunbookProblem(
                    file: map.name, line: nil,
                    message: "drill \(name) follows no section of any profile; give it a row")
            }
    }

    /// Sections that neither a row nor a waiver names, either directly or through a heading above them.
    ///
    /// A heading that has nested headings, but no steps of its own, is only a title and needs no drill.
    private func uncovered(
        in runbook: Runbook, of profile: String, excusedBy waivers: [RecoveryMap.Waiver]
    ) -> [Section] {
        func titles(_ title: String, drill: String) -> [String] {
            [title] + runbook.sections(titled: title, drill: drill).map(\.title)
        }
        let drilled = map.rows(profile: profile).flatMap { titles($0.section, drill: $0.drill) }
        let waived = waivers.filter { $0.profile == profile }.flatMap {
            titles($0.section, drill: $0.section)
        }
        let named = Set(drilled).union(waived)
        var coveredUpTo = 0
        return runbook.sections.compactMap { section in
            guard section.line > coveredUpTo else { return nil }
            let isNamed = named.contains(section.title)
            guard isNamed || !section.isOnlyTitle else { return nil }
            // Nested sections are part of this section, and are not reported again.
            coveredUpTo = section.lastLine
            return isNamed ? nil : section
        }
    }
}
