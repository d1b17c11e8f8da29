import Basics
import Machines
import Provisioning

extension Error {
    /// Whether the error only means that a wait timed out, so that more time might have helped.
    package var isExpiredWait: Bool {
        switch self {
        case let error as WaitError: !error.hopeless
        case let error as FailedBoot: error.isTimeout
        case let error as NotYet: error.isTimeout
        case let error as DrillError: error.isTimeout
        case let error as ControlError: error.kind == .timedOut
        case let error as Unhealthy: !error.isCertain
        default: false
        }
    }
}
