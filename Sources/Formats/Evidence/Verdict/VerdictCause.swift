extension Verdict {
    /// Why a case has not passed, for programs; the reason says it for people.
    package enum Cause: String, Codable, Sendable {
        /// The lab did not come up, was not healthy, or is not isolated or not as declared.
        case start
        /// The fault could not be prepared or injected.
        case fault
        case notConfirmed = "not confirmed"
        /// A step failed, none succeeded, or none reported a loss.
        case section
        /// The lab did not become healthy, or did not stay so.
        case health
        case faultRemains = "fault remains"
        /// Writes are lost or damaged.
        case ledger
        /// Something is not as it was before the fault.
        case survey
        case notSeen = "not seen"
        /// A secret is in a new place, somebody has new access, or an old thing has a new setting.
        case leftBehind = "left behind"
        /// The backup no longer works.
        case backup
        /// The recovery does not survive a boot.
        case restart
        /// The recovery took too long.
        case budget
        /// A check of a fidelity gate or of an applied change does not hold, or a drill has left one out.
        case check
        /// A change lowers a memory limit that the machines do not enforce.
        case memoryLimit = "memory limit"
        /// The lab had no old data on which a restore or a change could be tried.
        case noOldData = "no old data"
        /// A part of a change could not take effect in the lab.
        case notApplied = "not applied"
        /// After a change, the operator can no longer log in or use sudo.
        case login
        /// The lab no longer answers a client as it did, or a service can no longer use its data.
        case answers
        /// A page or a port was down for too long while a change was applied.
        case outage
        /// The host was asleep, busy, or out of memory or disk.
        case host
        case cutOff = "cut off"
    }
}
