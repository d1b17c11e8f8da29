/// Injects one real fault into one lab.
///
/// The injector never undoes the fault. Only the runbook recovers from it.
/// ``inject()`` can succeed without any effect, so ``confirm()`` must observe the fault from another place.
public protocol FaultInjector: Sendable {
    /// The kind of fault in a few words, as verdicts record it.
    var kind: String { get }
    /// The part of the lab that the fault hits.
    var target: String { get }
    /// The place from which ``confirm()`` observes the fault.
    var vantage: String { get }
    /// For each store's name, how many seconds of acknowledged writes the store may lose because of this fault.
    var allowedLoss: [String: Double] { get }
    /// The stores that the fault must not stop; each must accept a write between the fault and the section's first step.
    var bystanders: Set<String> { get }
    /// The redundant stores, which must keep working without the broken part.
    ///
    /// A manual step on a machine, such as switching it on, may repair the broken part. So before such a step, the
    /// drill checks that each of these stores has accepted a write since the fault. A section without such a step does
    /// not get this check.
    var survivors: Set<String> { get }

    /// Does any slow preparation before the injection, so that its time does not count as outage, recovery time or loss.
    func prepare() async throws
    /// Injects the fault.
    func inject() async throws
    /// Checks that the fault has taken effect, from another place than ``inject()`` used, and returns what was seen.
    ///
    /// - Throws: An error if the fault is not seen in time; the case is then unproven.
    func confirm() async throws -> String
    /// Checks once, after the recovery, whether the fault is gone; the case fails if the fault stays.
    ///
    /// - Returns: Nil if the injector cannot tell. The verdict then says that this was not checked.
    func isGone() async throws -> Bool?
}

extension FaultInjector {
    /// By default, no store may lose an acknowledged write.
    public var allowedLoss: [String: Double] { [:] }
    /// By default, no store has to keep working during the fault.
    public var bystanders: Set<String> { [] }
    /// By default, no store is redundant.
    public var survivors: Set<String> { [] }
    /// By default, there is nothing to prepare.
    public func prepare() async throws {}
    /// By default, the injector cannot check whether the fault is gone.
    public func isGone() async throws -> Bool? { nil }

    /// A copy of this injector whose ``inject()`` does nothing.
    ///
    /// A control uses this copy to test ``confirm()``. Without a fault, ``confirm()`` must throw, and the case must be
    /// unproven.
    public var switchedOff: any FaultInjector { SwitchedOffFault(fault: self) }
}

private struct SwitchedOffFault: FaultInjector {
    let fault: any FaultInjector
    var kind: String { fault.kind }
    var target: String { fault.target }
    var vantage: String { fault.vantage }

    func prepare() async throws { try await fault.prepare() }
    func inject() {}
    func confirm() async throws -> String { try await fault.confirm() }
}
