/// What a manifest says about its lab, and so applies to any runbook that is drilled there.
package struct KnownLab: Sendable, Hashable {
    /// The machines, by each of their names and aliases.
    package var machines: [String: String] = [:]
    /// The groups of the inventory.
    package var groups: [String] = []
    /// Whether a section starts at the top of the user's repository, and not in the operator's home.
    package var startsInRepository = false
}
