import Basics
import Evidence

/// A reason why no verdict counts for a case.
struct Obstacle: Sendable, Hashable {
    /// The action that removes an obstacle.
    enum Remedy: Sendable, Hashable {
        /// Drill the case again.
        case drill
        /// Drill the case again, and sign the evidence with a trusted key.
        case signedDrill
        /// Use a lab that is closer to production, or add a permission to the list `grants` in the policy.
        case realComponentOrGrant
        /// Run the control.
        case control
        /// Run the control, and sign the evidence with a trusted key.
        case signedControl
        /// Restore the damaged folder `evidence/mutations`, or move that folder away and run the controls again.
        case restoreControls
        /// Correct the files, since they have lost data.
        case correction
        /// Collect production's facts, and name them in the manifest.
        case productionFacts
        /// Have a person approve what `drillctl apply` has found, for example that the change deletes a table.
        case approval
    }

    /// How a run has ended that did not pass.
    struct Setback: Sendable, Hashable {
        let hasFailed: Bool
        /// The facts, the most important first.
        let facts: [String]
        /// What the verdict advises.
        let advice: String?
    }

    /// The reason, without the facts of ``setback``.
    private let lead: String
    let remedy: Remedy
    /// Nil unless a run with the change's own files has failed or is unproven.
    let setback: Setback?

    init(message: String, remedy: Remedy, setback: Setback? = nil) {
        lead = message
        self.remedy = remedy
        self.setback = setback
    }

    /// The reason, and then each further fact and the advice on a line of its own.
    var lines: [String] {
        guard let setback else { return [lead] }
        let advice = setback.advice.map { ["advice: \($0)"] } ?? []
        return ["\(lead): \(setback.facts.first ?? "")"] + setback.facts.dropFirst() + advice
    }

    var message: String { lines.joined(separator: "; ") }

    /// Nil if a run or an approval can remove this obstacle.
    var problem: Problem? {
        let next: String? =
            switch remedy {
            case .drill, .signedDrill, .control, .signedControl, .approval: nil
            case .realComponentOrGrant: Self.grantAdvice
            case .restoreControls:
                "restore evidence/mutations; or move it away, and run the controls and the drills again"
            case .correction: "correct what has lost the data"
            case .productionFacts: "name production's facts in the manifest"
            }
        return next.map { Problem(reason: message, next: $0) }
    }

    static let grantAdvice =
        "add a grant to \(GateConfiguration.policyFile) of the base, with reason, owner and expiry; "
        + "or drill in a profile that needs none"

    static func drill(_ message: String, after verdict: ProvenVerdict? = nil) -> Obstacle {
        Obstacle(message: message, remedy: .drill, setback: verdict?.setback)
    }

    static func control(_ message: String) -> Obstacle { Obstacle(message: message, remedy: .control) }
}

extension ProvenVerdict {
    var setback: Obstacle.Setback {
        .init(hasFailed: result == .failed, facts: explanation?.lines ?? [reason], advice: explanation?.next)
    }
}
