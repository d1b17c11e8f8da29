import DrillManifest
import StrictYAML

extension CaseSelection {
    /// Throws if the filters of `swift test` select a suite without cases, and none that has any.
    ///
    /// - Parameters:
    ///   - suite: A drill or a fidelity gate that has no case to run.
    ///   - names: The cases that CASES names; empty for all.
    ///   - profiles: All profiles of the project, one of which may have the suite.
    package static func refuseEmpty(
        _ suite: String, filters: [String], cases names: [String], of profile: any Profile,
        among profiles: [any Profile]
    ) throws {
        let all = profile.drills.flatMap(\.cases)
        for name in names where !all.contains(where: { $0.name == name }) {
            throw DrillError(
                "CASES names \"\(name)\", and profile \(profile.name) has no such case; "
                    + NearestName.hint(for: name, among: all.map(\.name)))
        }
        let busy =
            all.filter { names.isEmpty || names.contains($0.name) }.map(\.drill) + profile.gates.map(\.name)
        let patterns = filters.compactMap { try? Regex($0) }
        guard !patterns.isEmpty,
            !busy.contains(where: { name in patterns.contains { "Drills.\(name)/".contains($0) } })
        else { return }
        func has(_ profile: any Profile) -> Bool {
            (profile.drills.map(\.name) + profile.gates.map(\.name)).contains(suite)
        }
        guard !has(profile) else {
            let own = all.filter { $0.drill == suite }.map(\.name)
            throw DrillError(
                "CASES names no case of \(suite)", next: "name one of these: \(own.joined(separator: "; "))")
        }
        throw DrillError(
            "profile \(profile.name) has no \(suite), so nothing would be drilled",
            next: profiles.first(where: has).map {
                "profile \($0.name) has it: DRILL_PROFILE=\($0.name) swift test …"
            })
    }
}
