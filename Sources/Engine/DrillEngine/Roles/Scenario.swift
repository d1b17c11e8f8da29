package import Foundation
package import Judges

/// What is special about one case: its fault, the preparation for it, and any extra checks of the recovery.
///
/// The checks of the lab's health and of the ledger are not here, because every case has them.
package struct Scenario: Sendable {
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

    /// The message that a section must print about lost writes; a section that hides a loss fails.
    package struct LossNotice: Sendable {
        /// The words that one of the section's steps must print.
        package var words: String
        /// Whether the case may lose more writes than RECOVERY_MAP.md allows.
        ///
        /// For example, the case may assume that the backup was already broken and nobody had noticed.
        package var mayExceedBudget = false
        /// Reads from the output of the section's steps the time of the last write that was not lost.
        ///
        /// This property is nil if the section does not have to print that time.
        package var lastSurvivor: (@Sendable ([String]) -> Date?)?

        /// Creates a notice that only requires the section to print these words.
        package init(words: String) { self.words = words }
    }

    /// The fault to inject.
    package var fault: any FaultInjector
    /// Brings the lab into the state in which the case begins, before the clients start.
    package var arrange: (@Sendable () async throws -> Void)?
    /// Checks that the lab is in the state in which the case begins; it runs after the clients have started to write.
    package var steady: Check
    /// How long the clients write before the fault.
    ///
    /// For example, a case can lose 30 s of writes only if the clients have written for 30 s.
    package var history = Duration.zero
    /// The backup to take before the fault.
    package var backup: Backup?
    /// A second fault that strikes in the middle of the section; the section then starts over.
    ///
    /// The fault strikes after the step whose text contains `after`, such as "Unseal each sealed node".
    package var relapse: (after: String, fault: any FaultInjector)?
    /// The message that the section must print about lost writes.
    package var lossNotice: LossNotice?
    /// Waits for this case's own conditions after the recovery, in addition to the lab's health.
    package var expect: Check?
    /// Whether the lab recovers by itself, so that the section only has to verify the recovery.
    package var healsItself = false
    /// Finds the production backups that the section restores, and makes them visible to its steps.
    package var realBackups: (@Sendable () async throws -> RealBackups)?
    /// The profile's definition of this case; only labs that support surveys set it.
    package var declared: DrillCase?
    /// What the recovery must achieve besides a healthy lab and a complete ledger; nil if the lab does not support surveys.
    package var rules: RecoveryRules?

    /// Creates a scenario from a fault and from `steady`, which checks the lab beforehand.
    package init(fault: any FaultInjector, steady: @escaping Check) {
        self.fault = fault
        self.steady = steady
    }
}
