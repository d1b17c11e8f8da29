package import Ledger

/// One real thing going wrong.
///
/// Nothing undoes it: the section recovers from it, and the sandbox is thrown away with whatever is left of it.
///
/// The exit status of an injection confirms nothing: ``confirm(in:)`` checks from another place than ``inject(into:)`` acts
/// in. To add a fault, add one file here and one case in `Experiments/`.
package protocol Fault: Sendable {
    /// What goes wrong, in a word or two, as verdicts record it.
    var kind: String { get }
    /// What it hits: a machine, or several.
    var target: String { get }

    /// The place from which the fault is confirmed, which differs from where it is injected.
    var vantage: String { get }

    /// How many seconds of acknowledged writes each store may lose because of the fault.
    ///
    /// Most faults allow no loss. The others destroy the only copy of a store, so that only its backups are left.
    func concessions(in lab: Lab) -> [StoreKind: Double]

    /// The stores that keep working without the broken part; each must take a write before a human touches a machine.
    var survivors: Set<StoreKind> { get }

    /// The stores that need no help to go on working; each must take a write before the section is begun.
    var bystanders: Set<StoreKind> { get }

    /// Prepares the injection, however long that takes.
    ///
    /// Outage, recovery and losses are counted from the injection, which follows. Most faults need no preparation.
    func prepare(_ lab: Lab) async throws

    /// Makes it go wrong.
    func inject(into lab: Lab) async throws

    /// Confirms from elsewhere that it went wrong.
    ///
    /// - Returns: What was seen there, in a line.
    /// - Throws: An error if it is not seen within the fault's own deadline; the drill is then unproven.
    func confirm(in lab: Lab) async throws -> String
}

extension Fault {
    /// By default, no store may lose a write.
    package func concessions(in lab: Lab) -> [StoreKind: Double] { [:] }

    /// By default, no store has to keep working without the broken part.
    package var survivors: Set<StoreKind> { [] }

    /// By default, no store has to keep working without help.
    package var bystanders: Set<StoreKind> { [] }

    /// By default, a fault needs no preparation.
    package func prepare(_ lab: Lab) async throws {}
}
