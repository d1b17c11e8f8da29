import DrillEngine
package import DrillLab
package import Machines
package import Report
package import Runbooks

/// What a game day goes through: every row of RECOVERY_MAP.md.
package struct GameDayPlan: Sendable {
    /// The rows, profile by profile.
    let rows: [RecoveryMap.Row]

    /// The variants of the bad night for each profile, including those that do not apply.
    package var variants: [String: [DrillCase]] = [:]

    /// The provider for all cases; by default, each gets the fastest that can run it.
    private(set) var provider: String?
    /// The cases that `provider` cannot run.
    package private(set) var leftOut: Set<AskedCase> = []

    package init(_ map: [RecoveryMap.Row]) {
        rows = Self.profiles(of: map).flatMap { profile in map.filter { $0.profile == profile } }
    }

    /// Uses only this provider, and leaves out the cases that need another one.
    package mutating func use(only provider: any Provider, for profiles: [Profile]) {
        self.provider = provider.name
        for profile in profiles {
            for one in profile.drills.flatMap(\.cases).flatMap({ [$0] + $0.variants })
            where !one.missing(from: provider).isEmpty {
                leftOut.insert(AskedCase(profile: profile.name, drill: one.drill, case: one.name))
            }
        }
    }

    /// The cases of all rows, in the order of the rows.
    package var cases: [AskedCase] { rows.flatMap(asked) }

    /// The cases of a row, followed by those of their variants that apply.
    func asked(in row: RecoveryMap.Row) -> [AskedCase] {
        (row.cases + variants(in: row).filter { $0.variant?.obstacle == nil }.map(\.name)).map {
            AskedCase(profile: row.profile, drill: row.drill, case: $0)
        }
    }

    func variants(in row: RecoveryMap.Row) -> [DrillCase] {
        variants[row.profile, default: []].filter {
            $0.drill == row.drill && row.cases.contains($0.plain.name)
        }
    }

    /// The profiles, in order.
    package var profiles: [String] { Self.profiles(of: rows) }

    private static func profiles(of rows: [RecoveryMap.Row]) -> [String] {
        var names: [String] = []
        for row in rows where !names.contains(row.profile) { names.append(row.profile) }
        return names
    }
}
