/// The isolation rules in force: all of them, except when the hostile suite checks that it notices a missing one.
package struct Wall: Sendable {
    /// All rules, as used by everything but the hostile suite.
    package static let whole = Wall(missing: [])

    private let missing: Set<WallRule>
    /// The host's file that every started command inherits open if the rule `descriptors` is missing.
    let leaked: String

    private init(missing: Set<WallRule>, leaked: String = "/dev/null") {
        self.missing = missing
        self.leaked = leaked
    }

    /// A wall with holes, for the hostile suite alone; a test checks that no code under `Sources` makes one.
    package init(without missing: Set<WallRule>, leaking leaked: String) {
        self.init(missing: missing, leaked: leaked)
    }

    /// Whether the rule is in force.
    package func has(_ rule: WallRule) -> Bool { !missing.contains(rule) }

    /// Returns `arguments` if the rule is in force, else `others`.
    func with(_ rule: WallRule, _ arguments: [String], else others: [String] = []) -> [String] {
        has(rule) ? arguments : others
    }

    /// The command to start; without the rule `descriptors`, it inherits an open file of the host.
    func starting(_ command: [String]) -> [String] {
        has(.descriptors) ? command : ["/bin/sh", "-c", #"exec 7<"$0"; exec "$@""#, leaked] + command
    }
}
