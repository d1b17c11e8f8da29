package import DrillEngine
package import DrillLab
package import DrillManifest

extension Selection {
    /// Creates the selection for `make drill` from the variables FILTER, CASES and STALE.
    ///
    /// - Parameter tests: The ids of all tests, each of which begins with its suite, such as `Drills.VaultSeal/`.
    /// - Throws: `DrillError` if FILTER matches no drill of the profile.
    package init(ofMake settings: Settings, for profile: Profile, in project: Checkout, tests: [String])
        throws
    {
        try settings.checkSwitches()
        self.init(cases: CaseSelection.names(in: settings.cases ?? ""), isStale: settings.stale == "1")
        isBadNight = settings.isBadNight
        guard let filter = settings.filter else { return }
        // Gates have no cases, so setting CASES excludes them.
        let gateNames = cases.isEmpty ? profile.gates.map(\.name) : []
        drills = try Self.suites(
            among: profile.drills.map(\.name), beginningWith: project.prefixOfDrillSuites, matching: filter,
            tests: tests)
        drills += try Self.suites(among: gateNames, beginningWith: "Drills.", matching: filter, tests: tests)
        guard !drills.isEmpty else {
            if try !Self.suites(among: ["Longhorn"], beginningWith: "Drills.", matching: filter, tests: tests)
                .isEmpty
            {
                throw DrillError.noLonghorn(in: profile)
            }
            throw DrillError(
                "no drill of profile \(profile.name) matches FILTER='\(filter)'",
                next: "`drillctl explain` lists them")
        }
    }

    private static func suites(
        among names: [String], beginningWith prefix: String, matching filter: String, tests: [String]
    ) throws
        -> [String]
    {
        guard let pattern = try? Regex("^Drills\\..*(\(filter))").wordBoundaryKind(.simple) else {
            throw DrillError("FILTER='\(filter)' is not a valid regular expression")
        }
        return names.filter { name in
            let suiteID = "\(prefix)\(name)/"
            let testsOfSuite = tests.filter { test in test.hasPrefix(suiteID) }
            return suiteID.contains(pattern) || testsOfSuite.contains { test in test.contains(pattern) }
        }
    }

    /// Creates the selection for `swift test` from the variable CASES.
    ///
    /// If `make drill` started the tests, only the drills that it has chosen are selected.
    package init(ofTests settings: Settings) {
        self.init(
            drills: CaseSelection.names(in: settings.chosenByMake ?? ""),
            cases: CaseSelection.names(in: settings.cases ?? ""))
        isBadNight = settings.isBadNight
    }

    /// Throws if `swift test --filter` would run no case, and so succeed without drilling anything.
    ///
    /// - Parameters:
    ///   - suite: The name of a test suite that has no case to run, such as `VaultSeal`. The error mentions it.
    ///   - prefix: What comes before a drill's name in the ids of its tests.
    ///   - profiles: Returns all profiles of the project, so that the error can suggest another one.
    package func refuseEmpty(
        _ suite: String, filters: [String], of profile: Profile, prefix: String = "Drills.",
        among profiles: () -> [Profile]
    ) throws {
        guard try isEmptied(by: filters, of: profile, prefix: prefix) else { return }
        if profile.hasSuite(named: suite) {
            // The profile has this drill, so CASES must have excluded all its cases.
            let caseNames = try profile.drill(named: suite).cases.map(\.name).joined(separator: "; ")
            throw DrillError("CASES names no case of \(suite)", next: "choose one of these: \(caseNames)")
        }
        let profileWithSuite = profiles().first { $0.hasSuite(named: suite) }
        throw DrillError(
            "profile \(profile.name) has no \(suite), so nothing would be drilled",
            next: profileWithSuite.map { other in
                "profile \(other.name) has it: DRILL_PROFILE=\(other.name) swift test …"
            })
    }

    /// Whether the filters of `swift test` exclude each chosen drill and each fidelity gate of the profile.
    ///
    /// Invalid regular expressions are ignored. If no filter remains, nothing is excluded.
    package func isEmptied(by filters: [String], of profile: Profile, prefix: String = "Drills.") throws
        -> Bool
    {
        let suites =
            try choose(from: profile).names.map { "\(prefix)\($0)/" }
            + profile.gates.map { "Drills.\($0.name)/" }
        let patterns = filters.compactMap { try? Regex($0) }
        return !patterns.isEmpty && !suites.contains { suite in patterns.contains { suite.contains($0) } }
    }
}

extension Checkout {
    /// What comes before a drill's name in the ids of its tests.
    package var prefixOfDrillSuites: String { isLonghornExample ? "Drills.Longhorn/" : "Drills." }
}

extension DrillError {
    /// The error for a filter that chooses only Longhorn's drills, while another profile is chosen.
    package static func noLonghorn(in profile: Profile) -> DrillError {
        DrillError(
            "profile \(profile.name) has no Longhorn, so nothing would be drilled",
            next: "choose the profile that has it: drillctl use \(Checkout.longhornProfile)")
    }
}

extension Profile {
    fileprivate func hasSuite(named suite: String) -> Bool {
        drills.contains { $0.name == suite } || gates.contains { $0.name == suite }
    }
}

extension Settings {
    /// Throws an error if one of these on/off variables has a value other than 1, 0 or the empty text.
    package func checkSwitches(_ names: [String] = ["STALE", "KEEP", "BAD_NIGHT", "DRILL_SPARE"]) throws {
        for name in names {
            guard let value = variables[name], !["", "0", "1"].contains(value) else { continue }
            throw DrillError("\(name)='\(value)' is neither 1 nor 0")
        }
    }
}
