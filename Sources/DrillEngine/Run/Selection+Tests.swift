package import DrillManifest

extension Selection {
    /// Creates the selection for `make drill` from the variables FILTER, CASES and STALE.
    ///
    /// - Parameter tests: The names of all tests. FILTER selects a drill also if it matches one of the drill's
    ///   tests.
    /// - Throws: `DrillError` if FILTER matches no drill of the profile.
    package init(ofMake settings: Settings, for profile: any Profile, tests: [String]) throws {
        try settings.checkSwitches()
        self.init(cases: CaseSelection.names(in: settings.cases ?? ""), isStale: settings.stale == "1")
        isBadNight = settings.isBadNight
        guard let filter = settings.filter else { return }
        guard let pattern = try? Regex("^Drills\\..*(\(filter))").wordBoundaryKind(.simple) else {
            throw DrillError("FILTER='\(filter)' is not a valid regular expression")
        }
        // A fidelity gate has no cases. So if CASES names any case, no gate is selected.
        let gateNames = cases.isEmpty ? profile.gates.map(\.name) : []
        let names = profile.drills.map(\.name) + gateNames
        drills = names.filter { name in
            let suite = "Drills.\(name)/"
            let testsOfSuite = tests.filter { test in test.hasPrefix(suite) }
            return ([suite] + testsOfSuite).contains { id in id.contains(pattern) }
        }
        guard !drills.isEmpty else {
            throw DrillError(
                "no drill of profile \(profile.name) matches FILTER='\(filter)'",
                next: "`drillctl explain` lists them")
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

    /// Throws an error if the filters of `swift test` select only suites that have no case to run.
    ///
    /// Without this error, `swift test` would succeed although it has drilled nothing.
    ///
    /// - Parameters:
    ///   - suite: The name of a drill or a fidelity gate that has no case to run. The error is about this suite.
    ///   - profiles: Returns all profiles of the project, so that the error can name one that has the suite.
    package func refuseEmpty(
        _ suite: String, filters: [String], of profile: any Profile, among profiles: () -> [any Profile]
    ) throws {
        let suitesWithCases = try choose(from: profile).names + profile.gates.map(\.name)
        let patterns = filters.compactMap { try? Regex($0) }
        let selectsAnyCase = suitesWithCases.contains { name in
            patterns.contains { pattern in "Drills.\(name)/".contains(pattern) }
        }
        guard !patterns.isEmpty, !selectsAnyCase else { return }
        func hasSuite(_ profile: any Profile) -> Bool {
            let suites = profile.drills.map(\.name) + profile.gates.map(\.name)
            return suites.contains(suite)
        }
        // The suite is empty either because CASES excludes all its cases, or because this profile does not have it.
        if hasSuite(profile) {
            let own = try profile.drill(named: suite).cases.map(\.name)
            throw DrillError(
                "CASES names no case of \(suite)", next: "choose one of these: \(own.joined(separator: "; "))"
            )
        }
        throw DrillError(
            "profile \(profile.name) has no \(suite), so nothing would be drilled",
            next: profiles().first(where: hasSuite).map { other in
                "profile \(other.name) has it: DRILL_PROFILE=\(other.name) swift test …"
            })
    }
}

extension Settings {
    /// Throws an error if one of these on/off variables has a value other than 1, 0 or the empty text.
    package func checkSwitches(_ names: [String] = ["STALE", "KEEP", "BAD_NIGHT"]) throws {
        for name in names {
            guard let value = variables[name], !["", "0", "1"].contains(value) else { continue }
            throw DrillError("\(name)='\(value)' is neither 1 nor 0")
        }
    }
}
