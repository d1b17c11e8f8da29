package import Basics
import Evidence
import Judges

/// An error that ends a drill early, with the result that the case gets.
public enum DrillEnding: Error, CustomStringConvertible {
    /// The section did not bring the lab back, or something was lost.
    case failed(String)
    /// The drill proved nothing: the fault did not take effect, the lab was not healthy, or a [HUMAN] item could not be
    /// simulated.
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

extension DrillEnding: Explained {
    package var explanation: Explanation { Explanation([description]) }
    /// Its quotes were marked when it was made.
    package var explanationWithQuotes: Explanation { explanation }
}

extension Objection {
    /// Makes the objection for the error that ended a case.
    ///
    /// An `Objection` is kept as it is, and `DrillEnding.failed` fails the case. Any other error leaves the case unproven.
    init(_ error: any Error, cause: Verdict.Cause) {
        switch error {
        case let objection as Objection: self = objection
        case DrillEnding.failed(let reason): self = .failed(cause, Explanation([reason]))
        case is CancellationError: self = .unproven(.cutOff, Explanation([Verdict.wasCutOff]))
        default: self = .unproven(cause, "\(error)")
        }
    }
}
