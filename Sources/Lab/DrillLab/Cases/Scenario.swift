package import Judges

/// What is special about one case: its fault, the preparation for it, and any extra checks of the recovery.
///
/// The checks of the lab's health and of the ledger are not here, because every case has them.
public struct Scenario: Sendable {
    /// A check of the lab, which returns an observation for each part that it checked.
    package typealias Check = @Sendable () async throws -> [String: String]

    /// A backup that a case takes before the fault, while the clients write.
    package struct Backup: Sendable {
        /// The stores that only this backup can restore; they may lose the writes that were made after the backup.
        package var stores: Set<String>
        /// How often production takes such a backup; nil if that is not known.
        package var productionInterval: Duration?
        /// Takes the backup.
        package var take: @Sendable () async throws -> Void

        /// Describes a backup; see the properties.
        package init(
            stores: Set<String>, productionInterval: Duration?,
            take: @escaping @Sendable () async throws -> Void
        ) {
            self.stores = stores
            self.productionInterval = productionInterval
            self.take = take
        }
    }

    /// The fault to inject.
    public var fault: any FaultInjector
    /// Brings the lab into the state in which the case begins, before the clients start.
    package var arrange: (@Sendable () async throws -> Void)?
    /// Checks that the lab is in the state in which the case begins; it runs after the clients have started to write.
    package var steady: Check
    /// The backup to take before the fault.
    package var backup: Backup?
    /// The words that a step must print, such as a warning of lost writes.
    package var mustReport: String?
    /// Waits for this case's own conditions after the recovery, in addition to the lab's health.
    package var expect: Check?
    /// Whether the lab recovers by itself, so that the section only has to verify the recovery.
    package var healsItself = false
    /// Finds the production backups that the section restores, and makes them visible to its steps.
    package var realBackups: (@Sendable () async throws -> RealBackups)?
    /// What the recovery must achieve besides a healthy lab and a complete ledger.
    package var rules = RecoveryRules()

    /// Creates a scenario from a fault and from `steady`, which checks the lab beforehand.
    package init(fault: any FaultInjector, steady: @escaping Check) {
        self.fault = fault
        self.steady = steady
    }
}
