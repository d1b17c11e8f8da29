package import Evidence

/// A case that was to be drilled; a report lists it even if it was never begun.
package struct AskedCase: Hashable, Sendable {
    /// Its lab's profile.
    package let profile: String
    package let drill: String
    package let name: String

    /// Names a case as RECOVERY_MAP.md does.
    package init(profile: String, drill: String, case name: String) {
        self.profile = profile
        self.drill = drill
        self.name = name
    }

    /// The case that a verdict is about.
    package init(of verdict: Verdict) {
        self.init(profile: verdict.sandbox.profile, drill: verdict.drill, case: verdict.case)
    }
}

/// Which attempts count for the cases that were to be drilled, and which cases have none.
struct Attendance {
    /// The indices of the attempts that count.
    private(set) var counting: Set<Int>
    /// The cases without an attempt.
    private(set) var neverBegun: [AskedCase] = []

    /// Compares the attempts, oldest first, with the cases that were asked for; if none were, every attempt counts.
    init(_ attempts: [Verdict], asked: [AskedCase]) {
        counting = Set(attempts.indices)
        guard !asked.isEmpty else { return }
        let places = Dictionary(grouping: attempts.indices) { AskedCase(of: attempts[$0]) }
        counting = Set(
            places.values.compactMap { places in places.map { attempts[$0] }.answer.map { places[$0] } })
        neverBegun = asked.filter { places[$0] == nil }
    }
}
