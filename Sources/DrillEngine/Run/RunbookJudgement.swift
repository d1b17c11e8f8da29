package import Boundary
import DrillManifest
package import Machines
package import Operator
package import Runbooks

/// A profile that can say, without a machine, what a runbook may use in its lab.
package protocol CheckableProfile: Profile {
    /// Its hosts, variables and programs; nothing is built or fetched.
    func checked(cache: Cache?) -> CheckedProfile
}

extension Profile {
    /// All that the check of a runbook can know of its lab.
    package func knowledge(cache: Cache) throws -> CheckedProfile {
        try ((self as? any CheckableProfile)?.checked(cache: cache) ?? CheckedProfile())
            .with(manualSteps: manualSteps(), production: production())
    }
}

extension CheckedProfile {
    /// The same with the manual steps that are played, and the addresses that no step may name.
    package func with(manualSteps: HumanTable, production: ProdAddresses) -> CheckedProfile {
        var profile = self
        profile.playedItems = Set(manualSteps.entries.map(\.item))
        profile.manualActions = Set(ManualAction.allCases.map(\.rawValue))
        profile.addressCheck = { line in
            production.finding(in: line).map { found in
                let what = found.token == found.address ? "" : " (\(found.address))"
                return
                    "\(found.token) is an address of prod\(what); use the machine's name instead, or map the address under `hosts`"
            }
        }
        return profile
    }
}

/// The one judgement of a runbook's sections, which `runbook check`, `validate`, `watch` and every drill share.
package struct RunbookJudgement: Sendable {
    package let sections: [SectionFinding]
    /// Sentences that name the checks which could not be made.
    package let notChecked: [String]
    private let stoppingWeight: RunbookFinding.Weight

    /// Judges a whole runbook, or only what some cases play.
    ///
    /// - Parameter rows: The profile's rows of the map; nil if there is no map.
    package init(
        of runbook: Runbook, rows: [RecoveryMap.Row]?, profile: CheckedProfile, only cases: [DrillCase]? = nil
    ) async throws {
        let chosen = cases.map { cases in
            Dictionary(grouping: cases, by: \.drill).mapValues { ofDrill in ofDrill.map(\.plain.name) }
        }
        let (sections, skipped) = try await ShellLint.check(
            RunbookCheck.findings(runbook: runbook, map: rows, profile: profile, only: chosen),
            variables: profile.variables)
        self.sections = sections
        notChecked =
            profile.gaps + (rows == nil ? ["titles were not checked: name a RECOVERY_MAP.md with --map"] : [])
            + skipped
        stoppingWeight = profile.stoppingWeight
    }

    /// The problems that prevent a drill of this section from starting.
    package func obstacles(in section: SectionFinding) -> [RunbookProblem] {
        section.problems { $0.weight >= stoppingWeight }
    }

    /// The problems that prevent any drill from starting, without duplicates.
    package var obstacles: [RunbookProblem] { ofDrilledSections(obstacles) }

    /// The findings with which a drill still starts under an older schema, each once.
    package var tolerated: [RunbookProblem] {
        ofDrilledSections { section in
            section.problems { finding in !finding.isNote && finding.weight < stoppingWeight }
        }
    }

    /// The tolerated findings, each with the first schema that refuses it.
    fileprivate var toleratedWithSchemas: [String] {
        let findings = sections.flatMap(\.findings)
        return tolerated.map { problem in
            let weight = findings.first { $0.line == problem.line && $0.message == problem.message }?.weight
            let schema = ProfileManifest.Version.first(refusing: weight ?? .undrillable)
            return "\(problem) (`schema: \(schema.rawValue)` would not start the drill)"
        }
    }

    /// The parts of the runbook that a drill skips although a person might do them, without duplicates.
    package var notPlayed: [RunbookProblem] { ofDrilledSections { $0.problems(where: \.isLeftOut) } }

    private func ofDrilledSections(_ problems: (SectionFinding) -> [RunbookProblem]) -> [RunbookProblem] {
        var seen: Set<RunbookProblem> = []
        return sections.filter { !$0.drills.isEmpty }.flatMap(problems).filter { seen.insert($0).inserted }
    }
}

extension DrillEnvironment {
    /// Judges the sections of some cases as `runbook check` does; no lab is needed.
    ///
    /// - Returns: The notes for their verdicts.
    /// - Throws: `RunbookError` with file and line of each finding that keeps one of them from starting.
    @discardableResult
    package func judge(_ cases: [DrillCase]) async throws -> [String] {
        guard !cases.isEmpty else { return [] }
        let runbook = try profile.runbook()
        let known = try profile.knowledge(cache: cache)
        let judgement = try await RunbookJudgement(
            of: runbook,
            rows: RecoveryMap(contentsOf: checkout.recoveryMap).rows(profile: profile.name),
            profile: known, only: cases)
        let obstacles = judgement.obstacles
        let notPlayed = judgement.notPlayed
        guard obstacles.isEmpty else {
            let next =
                "the drill is not started; `drillctl runbook check --suggest` prints the settings that are missing"
            throw RunbookError(
                obstacles + notPlayed + [RunbookProblem(file: runbook.name, line: nil, message: next)])
        }
        var notes = judgement.toleratedWithSchemas
        if !runbook.mustReport, cases.contains(where: { known.mustReport[$0.drill]?[$0.plain.name] != nil }) {
            notes.append("`mustReport: false`: the section was not asked to report the loss")
        }
        if !notPlayed.isEmpty {
            let lines = notPlayed.compactMap(\.line).map { String($0) }.joined(separator: ", ")
            let extent = judgement.sections.contains(where: \.isPartial) ? "drilled only in part; " : ""
            notes.append(
                "\(runbook.name): \(extent)not played: line \(lines); `drillctl runbook check` says why")
        }
        return notes
    }

    /// The plan of a case whose section the check accepts, with the check's notes.
    package func judgedPlan(drill: String, case name: String) async throws -> DrillPlan {
        var plan = try plan(drill: drill, case: name)
        plan.notes = try await judge([DrillCase(drill: plan.drill, name: name)])
        return plan
    }
}
