import Ledger

/// A fault that strikes while something else is already broken and nobody has noticed.
///
/// Whatever a conforming type does not define is taken from ``fault``.
protocol CompoundFault: Fault {
    var fault: any Fault { get }
    /// What is already broken, as words to append to the fault's kind, such as "with an archive that was broken before".
    var condition: String { get }

    /// Brings about ``condition``, and lets the clients write under it for a while.
    func makeSo(in lab: Lab) async throws
}

extension CompoundFault {
    var kind: String { "\(fault.kind), \(condition)" }
    var target: String { fault.target }
    var vantage: String { fault.vantage }
    func concessions(in lab: Lab) -> [StoreKind: Double] { fault.concessions(in: lab) }
    var survivors: Set<StoreKind> { fault.survivors }
    var bystanders: Set<StoreKind> { fault.bystanders }

    /// Brings about ``condition``, then prepares ``fault``.
    func prepare(_ lab: Lab) async throws {
        try await makeSo(in: lab)
        try await fault.prepare(lab)
    }

    func inject(into lab: Lab) async throws { try await fault.inject(into: lab) }
    func confirm(in lab: Lab) async throws -> String { try await fault.confirm(in: lab) }
}
