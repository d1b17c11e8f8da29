package import DrillManifest

extension Selection {
    /// The selection that FILTER, CASES and STALE make for `make drill`.
    ///
    /// - Parameter tests: The names of all tests, since FILTER may also name a suite's test.
    /// - Throws: `DrillError` if FILTER matches no drill of the profile.
    package init(ofMake settings: Settings, for profile: any Profile, tests: [String]) throws {
        try settings.checkSwitches()
        self.init(cases: CaseSelection.names(in: settings.cases ?? ""), isStale: settings.stale == "1")
        isBadNight = settings.isBadNight
        guard let filter = settings.filter else { return }
        guard let pattern = try? Regex("^Drills\\..*(\(filter))").wordBoundaryKind(.simple) else {
            throw DrillError("FILTER='\(filter)' is not a valid regular expression")
        }
        let names = profile.drills.map(\.name) + (cases.isEmpty ? profile.gates.map(\.name) : [])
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

    /// The selection for the suites of `swift test`: CASES, limited to the drills that `make drill` chose, if any.
    package init(ofTests settings: Settings) {
        self.init(
            drills: CaseSelection.names(in: settings.chosenByMake ?? ""),
            cases: CaseSelection.names(in: settings.cases ?? ""))
        isBadNight = settings.isBadNight
    }

    /// Throws if the filters of `swift test` select a suite without cases, and none that has any.
    ///
    /// - Parameters:
    ///   - suite: A drill or a fidelity gate that has no case to run.
    ///   - profiles: All profiles of the project, one of which may have the suite.
    package func refuseEmpty(
        _ suite: String, filters: [String], of profile: any Profile, among profiles: () -> [any Profile]
    ) throws {
        let suitesWithCases = try choose(from: profile).names + profile.gates.map(\.name)
        let patterns = filters.compactMap { try? Regex($0) }
        let selectsAnyCase = suitesWithCases.contains { name in
            patterns.contains { pattern in "Drills.\(name)/".contains(pattern) }
        }
        guard !patterns.isEmpty, !selectsAnyCase else { return }
        func has(_ profile: any Profile) -> Bool {
            (profile.drills.map(\.name) + profile.gates.map(\.name)).contains(suite)
        }
        guard !has(profile) else {
            let own = try profile.drill(named: suite).cases.map(\.name)
            throw DrillError(
                "CASES names no case of \(suite)", next: "choose one of these: \(own.joined(separator: "; "))"
            )
        }
        throw DrillError(
            "profile \(profile.name) has no \(suite), so nothing would be drilled",
            next: profiles().first(where: has).map { other in
                "profile \(other.name) has it: DRILL_PROFILE=\(other.name) swift test …"
            })
    }
}

extension Settings {
    /// Throws if a variable that switches something on has another value than 1 or 0.
    package func checkSwitches(_ names: [String] = ["STALE", "KEEP", "BAD_NIGHT"]) throws {
        for name in names {
            guard let value = variables[name], !["", "0", "1"].contains(value) else { continue }
            throw DrillError("\(name)='\(value)' is neither 1 nor 0")
        }
    }
}
