import Evidence
import Judges

/// How a drill can end before its last line.
public enum DrillEnding: Error, CustomStringConvertible {
    /// The section did not bring the lab back, or something was lost.
    case failed(String)
    /// The drill proved nothing: the fault did not take effect, the lab was not healthy, or a [HUMAN] item could not be
    /// played.
    case unproven(String)

    init(_ objection: Objection) {
        self = objection.result == .failed ? .failed(objection.reason) : .unproven(objection.reason)
    }

    /// The reason, without the result.
    public var description: String {
        switch self {
        case .failed(let reason), .unproven(let reason): reason
        }
    }

    /// The result and the reason of a case that an error has ended.
    static func result(after error: any Error) -> (Verdict.Result, String) {
        switch error {
        case DrillEnding.failed(let reason): (.failed, reason)
        case is CancellationError: (.unproven, Verdict.wasCutOff)
        default: (.unproven, "\(error)")
        }
    }
}
