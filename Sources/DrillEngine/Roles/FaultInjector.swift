/// One real thing going wrong in one lab.
///
/// Nothing undoes it: the section recovers from it, and the sandbox is thrown away with whatever is left. An exit
/// status confirms nothing, so ``confirm()`` uses another vantage than ``inject()``.
public protocol FaultInjector: Sendable {
    /// What goes wrong, in a few words, as verdicts record it.
    var kind: String { get }
    /// What it hits.
    var target: String { get }
    /// From where it is confirmed.
    var vantage: String { get }
    /// How many seconds of acknowledged writes each store may lose to it, by the store's name.
    var allowedLoss: [String: Double] { get }
    /// The stores that must take a write after the fault, before the section begins.
    var bystanders: Set<String> { get }
    /// The stores that must take a write after the fault, before a person touches a machine.
    var survivors: Set<String> { get }

    /// Does what is slow; outage, recovery and loss are counted from the injection, which follows.
    func prepare() async throws
    /// Makes it go wrong.
    func inject() async throws
    /// Sees from elsewhere that it went wrong, and returns what was seen.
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
    /// Nothing is promised.
    public var bystanders: Set<String> { [] }
    /// Nothing is promised.
    public var survivors: Set<String> { [] }
    /// Nothing is needed.
    public func prepare() async throws {}
    /// It cannot tell.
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
