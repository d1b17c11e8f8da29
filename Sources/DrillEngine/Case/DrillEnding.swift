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
}

extension Objection {
    /// What an error means for the case that it has ended; only an objection or an ending can fail it.
    init(_ error: any Error, cause: Verdict.Cause) {
        switch error {
        case let objection as Objection: self = objection
        case DrillEnding.failed(let reason): self = .failed(cause, Explanation([reason]))
        case is CancellationError: self = .unproven(.cutOff, Explanation([Verdict.wasCutOff]))
        default: self = .unproven(cause, "\(error)")
        }
    }
}
