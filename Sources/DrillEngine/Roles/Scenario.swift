public import Foundation
package import Judges

/// What happens to one lab in one case, and what is expected of the recovery beyond health and the ledger.
public struct Scenario: Sendable {
    /// Work on the lab that tells what it saw, by part.
    public typealias Check = @Sendable () async throws -> [String: String]

    /// A backup that is taken while clients write, and the stores whose later writes may be lost.
    public struct Backup: Sendable {
        /// The stores that only this backup can bring back.
        public var stores: Set<String>
        /// How often production takes such a backup; nil if that is not known.
        public var productionInterval: Duration?
        /// Takes it.
        public var take: @Sendable () async throws -> Void

        /// Describes a backup; see the properties.
        public init(
            stores: Set<String>, productionInterval: Duration?,
            take: @escaping @Sendable () async throws -> Void
        ) {
            self.stores = stores
            self.productionInterval = productionInterval
            self.take = take
        }
    }

    /// What a section must print about writes that nobody can bring back; one that hides a loss has failed.
    public struct LossNotice: Sendable {
        /// Words that one of its steps must print.
        public var words: String
        /// Whether more may be lost than RECOVERY_MAP.md allows, because something else was broken unnoticed.
        public var mayExceedBudget = false
        /// Finds the time of the last surviving write in what the steps printed; nil if they need not tell it.
        public var lastSurvivor: (@Sendable ([String]) -> Date?)?

        /// Demands these words, and nothing else.
        public init(words: String) { self.words = words }
    }

    /// What goes wrong.
    public var fault: any FaultInjector
    /// Brings the lab into the state in which the case begins, before the clients start.
    public var arrange: (@Sendable () async throws -> Void)?
    /// Checks that the lab is in that state, once the clients write.
    public var steady: Check
    /// How long the clients write before the fault, so that a loss of that much would show.
    public var history = Duration.zero
    /// The backup to take before the fault.
    public var backup: Backup?
    /// A second fault, which strikes after the step with these words; the section then starts over.
    public var relapse: (after: String, fault: any FaultInjector)?
    /// What the section must say about a loss.
    public var lossNotice: LossNotice?
    /// Waits for what must hold after the recovery in this case, besides the lab's health.
    public var expect: Check?
    /// Whether the lab recovers without the section, which only finds that out.
    public var healsItself = false
    /// Finds the files of production that the section restores, and shows them to it.
    package var realBackups: (@Sendable () async throws -> RealBackups)?
    /// The case as its profile has it; nil for a lab that is not surveyed.
    package var declared: DrillCase?
    /// What else is demanded of the recovery; nil for a lab that is not surveyed.
    package var rules: RecoveryRules?

    /// A scenario with nothing but its fault and the check before it.
    public init(fault: any FaultInjector, steady: @escaping Check) {
        self.fault = fault
        self.steady = steady
    }
}
