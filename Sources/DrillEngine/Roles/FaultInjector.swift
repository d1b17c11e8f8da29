/// Injects one real fault into one lab.
///
/// The fault is never undone: the section recovers from it, and the sandbox is deleted afterwards. A successful exit
/// status does not prove the fault, so ``confirm()`` must observe it from another place than ``inject()`` used.
public protocol FaultInjector: Sendable {
    /// The kind of fault in a few words, as verdicts record it.
    var kind: String { get }
    /// The part of the lab that the fault hits.
    var target: String { get }
    /// The place from which ``confirm()`` observes the fault.
    var vantage: String { get }
    /// How many seconds of acknowledged writes each store may lose to it, by the store's name.
    var allowedLoss: [String: Double] { get }
    /// The stores that must take a write after the fault, before the section begins.
    var bystanders: Set<String> { get }
    /// The stores that must take a write after the fault, before a person touches a machine.
    var survivors: Set<String> { get }

    /// Does the slow work before the injection, so that it does not count as outage, recovery time or loss.
    func prepare() async throws
    /// Injects the fault.
    func inject() async throws
    /// Observes from another place that the fault took effect, and returns the observation.
    ///
    /// - Throws: An error if it is not seen in time; the case is then unproven.
    func confirm() async throws -> String
    /// Checks once, after the recovery, whether it is gone; the case fails if it stays.
    ///
    /// - Returns: Nil if it cannot tell. The verdict then says that this was not checked.
    func isGone() async throws -> Bool?
}

extension FaultInjector {
    /// Nothing may be lost.
    public var allowedLoss: [String: Double] { [:] }
    /// By default, no store has to accept writes before the section begins.
    public var bystanders: Set<String> { [] }
    /// By default, no store has to accept writes before a person touches a machine.
    public var survivors: Set<String> { [] }
    /// By default, there is nothing to prepare.
    public func prepare() async throws {}
    /// By default, the injector cannot check whether the fault is gone.
    public func isGone() async throws -> Bool? { nil }

    /// The same fault with nothing injected, which must leave its case unproven.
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
