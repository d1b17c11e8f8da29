package import DrillManifest
import Foundation
import Runbooks

/// The drills and cases that a command, a variable or a game day asks for; ``choose(from:in:)`` resolves them.
package struct Selection: Sendable {
    /// The cases and fidelity gates that a selection means, in the profile's order.
    package struct Chosen: Sendable {
        package let cases: [DrillCase]
        package let gates: [FidelityGate]

        package init(cases: [DrillCase] = [], gates: [FidelityGate] = []) {
            self.cases = cases
            self.gates = gates
        }

        /// The names of their drills and gates, each once.
        package var names: [String] {
            var seen: Set<String> = []
            return cases.map(\.drill).filter { seen.insert($0).inserted } + gates.map(\.name)
        }
    }

    /// Drills and fidelity gates by name; none means all.
    package var drills: [String]
    /// Each means the case of that name or, if there is none, every case whose name contains it; none means all.
    package var cases: [String]
    /// Whether only those drills are meant that have not passed with their section's present text.
    package var isStale: Bool
    /// Whether only the first case of each drill is meant.
    package var isOneEach: Bool
    /// Whether the variants of each case are meant too; `cases` may then name single ones.
    package var isBadNight = false
    /// The cases, if they have been chosen already.
    package var given: [DrillCase]?

    package init(drills: [String] = [], cases: [String] = [], isStale: Bool = false, isOneEach: Bool = false)
    {
        self.drills = drills
        self.cases = cases
        self.isStale = isStale
        self.isOneEach = isOneEach
    }

    /// Its cases and gates; there are none only if nothing is stale.
    ///
    /// - Parameter checkout: The project whose map says what is stale; by default the one here.
    /// - Throws: `DrillError` for a name that matches nothing.
    package func choose(from profile: any Profile, in checkout: Checkout? = nil) throws -> Chosen {
        if let given { return Chosen(cases: given) }
        func map() throws -> RecoveryMap { try RecoveryMap(contentsOf: (checkout ?? Checkout()).recoveryMap) }
        var drills = drills
        if isStale {
            guard drills.isEmpty, cases.isEmpty else {
                throw DrillError(
                    "--stale selects the drills from RECOVERY_MAP.md",
                    next: "do not also name a drill or a case")
            }
            let check = try MapCheck(
                map: map(), runbooks: [profile.name: profile.runbook()], drills: [:], today: Day(Date()))
            drills = try check.standings(ofProfile: profile.name).filter(\.isStale).map(\.row.drill)
            guard !drills.isEmpty else { return Chosen() }
        }
        var (all, gates) = try CaseSelection.casesAndGates(
            of: profile, named: drills, matching: isBadNight ? [] : cases)
        if isBadNight {
            let runbook = try profile.runbook()
            let map = try map()
            let night = try all.flatMap { one in
                try [one] + one.variants
                    + one.singleBreaks(in: runbook, of: map.row(profile: profile.name, drill: one.drill))
            }
            all = try CaseSelection.cases(among: night, matching: cases)
            if drills.isEmpty, !cases.isEmpty { gates = [] }
        }
        let chosen = all.filter { one in
            guard isOneEach else { return true }
            let firstOfDrill = all.first { other in other.drill == one.drill }
            return firstOfDrill?.plain == one.plain
        }
        return Chosen(cases: chosen, gates: gates)
    }
}
