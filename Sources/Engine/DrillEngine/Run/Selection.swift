package import DrillLab
package import DrillManifest
import Foundation
import Runbooks

/// A request for some drills and cases; ``choose(from:in:)`` finds them in a profile.
package struct Selection: Sendable {
    package struct Chosen: Sendable {
        package let cases: [DrillCase]
        package let gates: [FidelityGate]

        package init(cases: [DrillCase] = [], gates: [FidelityGate] = []) {
            self.cases = cases
            self.gates = gates
        }

        /// The names of the selected test suites, such as `VaultSeal`, without duplicates.
        package var names: [String] {
            var listedNames: Set<String> = []
            let drillNames = cases.map(\.drill).filter { listedNames.insert($0).inserted }
            return drillNames + gates.map(\.name)
        }
    }

    /// The names of the wanted drills and fidelity gates; an empty list selects all.
    package var drills: [String]
    /// The names of the wanted cases; an empty list selects all.
    ///
    /// A name may be partial: `pod` selects "its pod deleted", unless a case is called exactly `pod`.
    package var cases: [String]
    /// Whether to select only the drills that have not passed with the current text of their section.
    package var isStale: Bool
    /// Whether to select only the first case of each drill.
    package var isOneEach: Bool
    /// Whether to select the bad-night variants of each case too; `cases` may then name a variant.
    package var isBadNight = false
    /// Cases that the caller has already chosen; if this is set, the other properties are ignored.
    package var given: [DrillCase]?

    package init(drills: [String] = [], cases: [String] = [], isStale: Bool = false, isOneEach: Bool = false)
    {
        self.drills = drills
        self.cases = cases
        self.isStale = isStale
        self.isOneEach = isOneEach
    }

    /// Returns the selected cases and fidelity gates.
    ///
    /// The result is empty only if `isStale` is set and every drill has passed with the current text of its section.
    ///
    /// - Parameter checkout: The project whose map is read; by default, the project in the current folder.
    /// - Throws: `DrillError` for a name that matches nothing.
    package func choose(from profile: Profile, in checkout: Checkout? = nil) throws -> Chosen {
        if let given { return Chosen(cases: given) }
        let names = isStale ? try staleDrills(of: profile, in: checkout) : drills
        if isStale, names.isEmpty { return Chosen() }
        let chosen =
            if isBadNight {
                try chooseWithVariants(named: names, from: profile, in: checkout)
            } else {
                try CaseSelection.casesAndGates(of: profile, named: names, matching: cases)
            }
        let chosenCases = isOneEach ? Self.firstOfEachDrill(in: chosen.cases) : chosen.cases
        return Chosen(cases: chosenCases, gates: chosen.gates)
    }

    private func chooseWithVariants(named names: [String], from profile: Profile, in checkout: Checkout?)
        throws -> (cases: [DrillCase], gates: [FidelityGate])
    {
        let named = try CaseSelection.casesAndGates(of: profile, named: names, matching: [])
        let candidates = try Self.addingVariants(to: named.cases, of: profile, in: checkout)
        // The user may have named a variant. So the names of cases are matched only after the variants have been added.
        let matchingCases = try CaseSelection.cases(among: candidates, matching: cases)
        let asksOnlyForCases = names.isEmpty && !cases.isEmpty
        return (matchingCases, asksOnlyForCases ? [] : named.gates)
    }

    private func staleDrills(of profile: Profile, in checkout: Checkout?) throws -> [String] {
        guard drills.isEmpty, cases.isEmpty else {
            throw DrillError(
                "--stale selects the drills from RECOVERY_MAP.md",
                next: "do not also name a drill or a case")
        }
        let check = try MapCheck(
            map: Self.recoveryMap(of: checkout), runbooks: [profile.name: profile.runbook()], drills: [:],
            today: Day(Date()))
        let staleStandings = try check.standings(ofProfile: profile.name).filter(\.isStale)
        return staleStandings.map(\.row.drill)
    }

    private static func addingVariants(to cases: [DrillCase], of profile: Profile, in checkout: Checkout?)
        throws -> [DrillCase]
    {
        let runbook = try profile.runbook()
        let map = try recoveryMap(of: checkout)
        var all: [DrillCase] = []
        for drillCase in cases {
            let row = try map.row(profile: profile.name, drill: drillCase.drill)
            all.append(drillCase)
            all += drillCase.variants
            all += try drillCase.variantsForEachStep(in: runbook, of: row)
        }
        return all
    }

    private static func firstOfEachDrill(in cases: [DrillCase]) -> [DrillCase] {
        cases.filter { drillCase in
            let firstOfDrill = cases.first { other in other.drill == drillCase.drill }
            return firstOfDrill?.plain == drillCase.plain
        }
    }

    private static func recoveryMap(of checkout: Checkout?) throws -> RecoveryMap {
        try RecoveryMap(contentsOf: (checkout ?? Checkout()).recoveryMap)
    }
}
