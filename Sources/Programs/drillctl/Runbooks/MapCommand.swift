import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Runbooks

/// Commands about RECOVERY_MAP.md.
struct MapCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "map", abstract: "Commands about RECOVERY_MAP.md.",
        subcommands: [Check.self, Stale.self, MapUpdate.self])

    /// The map of the checkout, with the runbooks and drills that it ties together.
    static func check(map path: String? = nil, of project: Checkout? = nil) throws -> MapCheck {
        let checkout = try project ?? Checkout()
        // CLUSTER_RECOVERY stands in for the runbook of the profile that is being drilled, not for all of them.
        let chosen = checkout.chosenProfile()
        let profiles = try checkout.profileNames.map {
            try checkout.profile(named: $0, as: $0 == chosen ? .current : Settings(variables: [:]))
        }
        return MapCheck(
            map: try RecoveryMap(contentsOf: path ?? checkout.recoveryMap),
            runbooks: Dictionary(uniqueKeysWithValues: try profiles.map { ($0.name, try $0.runbook()) }),
            drillsByProfile: profiles.reduce(into: [:]) { all, profile in
                all[profile.name] = Dictionary(
                    uniqueKeysWithValues: profile.drills.map { ($0.name, $0.cases.map(\.name)) })
            },
            today: Day(Date()))
    }

    /// Makes the checkout's paths in a text relative: `/home/me/lab/README.md` becomes `README.md`.
    private static func short(_ text: String) throws -> String {
        text.replacing(try Checkout().path + "/", with: "")
    }

    private static func table(_ stale: [DrillStanding]) throws -> String {
        let rows = try stale.map { standing in
            [standing.row.drill, "\(try short(standing.path)):\(standing.section.line)", standing.reason]
        }
        return Table.columns([["STALE", "SECTION", "WHY"]] + rows)
    }

    /// Checks whether the map, the runbooks and the drills agree.
    struct Check: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Check whether map, runbooks and drills agree.",
            discussion: """
                Reports these errors with their lines: a section with no drill and no waiver, an expired \
                waiver, a drill or waiver without a section, a drill without a row, cases that differ from \
                the drill's, an unknown change class, and duplicates. It also lists stale sections, whose \
                current text has never passed. They are not errors. A loss budget that is shorter than the \
                time between production's backups gets a warning.

                Exits 0 when all agree, 1 when something does not, 2 when a file cannot be read.

                Example:
                  $ drillctl map check
                """)

        @Option(
            help: ArgumentHelp(
                "The path of RECOVERY_MAP.md. By default the checkout's own.", valueName: "path"))
        var map: String?

        func run() throws {
            let check: MapCheck
            do {
                check = try MapCommand.check(map: map)
            } catch let error as RunbookError where error.problems.allSatisfy({ $0.line != nil }) {
                answer(error.description)
                throw ExitStatus.no
            }
            if map == nil, try Checkout().kind == .installation {
                tell("there is no project here, so this is the built-in map; `drillctl init` writes yours")
            }
            let problems = check.problems()
            let stale = check.standings().filter(\.isStale)
            for problem in problems { answer(try MapCommand.short(problem.description)) }
            for warning in try warnings(about: check.map) { answer(try MapCommand.short(warning)) }
            if !stale.isEmpty { answer(try MapCommand.table(stale)) }
            answer(
                "\(check.map.name): \(check.map.rows.count) drills, \(check.map.waivers.count) waivers; "
                    + "\(problems.count) wrong, \(stale.count) stale")
            if !problems.isEmpty { throw ExitStatus.no }
        }

        /// A warning for each row whose loss budget is shorter than the time between production's backups.
        private func warnings(about map: RecoveryMap) throws -> [String] {
            let checkout = try Checkout()
            return try checkout.profileNames.flatMap { name -> [String] in
                let profile = try checkout.profile(named: name, as: Settings(variables: [:]))
                return map.rows(profile: name).compactMap { row in
                    profile.backupWarning(for: row).map {
                        "\(map.name):\(row.line): warning: \(row.drill): \($0)"
                    }
                }
            }
        }
    }

    /// Lists the drills that have not passed with their section's present text.
    struct Stale: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the drills that are stale because their section was edited.",
            discussion: """
                A drill is stale when RECOVERY_MAP.md has no passed verdict for the current text of its \
                section. `drillctl run --stale` runs just those.

                Exits 0 when no drill is stale, 1 when one is, 2 when a file cannot be read or a row names \
                no section.

                Examples:
                  $ drillctl map stale
                  $ drillctl map stale --names
                """)

        @Flag(help: "Print only the drills' names, one per line.") var names = false
        @Option(help: ArgumentHelp("Only the drills of this profile.", valueName: "name"))
        var profile: String?

        func run() throws {
            if let profile { _ = try Checkout().folder(ofProfile: profile) }
            let stale = try MapCommand.check().standings(ofProfile: profile).filter(\.isStale)
            if names {
                for standing in stale { answer(standing.row.drill) }
            } else {
                answer(stale.isEmpty ? "no drill is stale" : try MapCommand.table(stale))
            }
            if !stale.isEmpty { throw ExitStatus.no }
        }
    }
}
