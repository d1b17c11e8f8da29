public import Foundation
package import Judges

/// The fault of one case, its preparation, and the checks of the recovery besides health and the ledger.
public struct Scenario: Sendable {
    /// A check of the lab, which returns an observation for each part that it checked.
    public typealias Check = @Sendable () async throws -> [String: String]

    /// A backup that is taken while clients write, and the stores whose later writes may be lost.
    public struct Backup: Sendable {
        /// The stores that only this backup can bring back.
        public var stores: Set<String>
        /// How often production takes such a backup; nil if that is not known.
        public var productionInterval: Duration?
        /// Takes the backup.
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

    /// The message that a section must print about lost writes; a section that hides a loss fails.
    public struct LossNotice: Sendable {
        /// Words that one of its steps must print.
        public var words: String
        /// Whether more may be lost than RECOVERY_MAP.md allows, because something else was broken unnoticed.
        public var mayExceedBudget = false
        /// Reads the time of the last surviving write from the steps' output; nil if they need not print it.
        public var lastSurvivor: (@Sendable ([String]) -> Date?)?

        /// Demands these words, and nothing else.
        public init(words: String) { self.words = words }
    }

    /// The fault to inject.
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
    /// The message that the section must print about lost writes.
    public var lossNotice: LossNotice?
    /// Waits for this case's own conditions after the recovery, in addition to the lab's health.
    public var expect: Check?
    /// Whether the lab recovers by itself, so that the section only has to verify the recovery.
    public var healsItself = false
    /// Finds the production backups that the section restores, and makes them visible to its steps.
    package var realBackups: (@Sendable () async throws -> RealBackups)?
    /// The case as its profile declares it; nil for a lab that is not surveyed.
    package var declared: DrillCase?
    /// Further rules by which the recovery is judged; nil for a lab that is not surveyed.
    package var rules: RecoveryRules?

    /// A scenario with nothing but its fault and the check before it.
    public init(fault: any FaultInjector, steady: @escaping Check) {
        self.fault = fault
        self.steady = steady
    }
}
