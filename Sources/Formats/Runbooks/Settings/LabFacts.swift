/// What a manifest says about its lab, and so applies to any runbook that is drilled there.
package struct LabFacts: Sendable, Hashable {
    /// The machines, by each of their names and aliases.
    package var machines: [String: String] = [:]
    /// The groups of the inventory.
    package var groups: [String] = []
    /// The users who accept the operator's SSH key; nil if they are not known.
    package var users: [String]?
    /// Whether a section starts at the top of the user's repository, and not in the operator's home.
    package var startsInRepository = false
}
