import Evidence
import Foundation
import Runbooks

/// A decision in the form that `--json` prints; the property names are the JSON keys.
struct DecisionJSON: Encodable {
    struct Touch: Encodable {
        var changeClass: String
        var path: String
        var why: String
    }

    struct Drill: Encodable {
        struct Case: Encodable {
            var name: String
            /// The reasons why no verdict counts.
            var missing: [String]
            /// A warning that says how often the case failed with the same files before it passed.
            var warning: String?
            /// The problems that the accepted run noticed, but that did not change its result; nil if there are none.
            var warnings: [String]?
            var declared: String?
            var change: Verdict.ChangeReport?
        }

        var profile: String
        var drill: String
        var section: String?
        var classes: [String]
        var cases: [Case]
    }

    /// `accept`, `refuse` or `cannot tell`.
    var decision: String
    var base: String?
    var head: String?
    var classes: [String] = []
    var touches: [Touch] = []
    /// The reasons for a refusal that running drills cannot fix, or the reason why the gate cannot decide.
    var reasons: [String] = []
    var drills: [Drill] = []
    /// The next steps for the user.
    var supply: [String] = []
    var notes: [String]?

    /// `base` and `head` are the ids of the compared commits.
    init(_ decision: Decision, base: String, head: String, nextSteps: [String]) {
        self.decision = decision.isAccepted ? "accept" : "refuse"
        self.base = base
        self.head = head
        classes = decision.classes.map(\.rawValue)
        touches = decision.touches.map { touch in
            Touch(changeClass: touch.changeClass.rawValue, path: touch.path, why: touch.why)
        }
        reasons = decision.reasons
        drills = decision.drills.map { drill in
            Drill(
                profile: drill.profile, drill: drill.drill, section: drill.section,
                classes: drill.classes.map(\.rawValue),
                cases: drill.cases.map(Self.encodable))
        }
        supply = nextSteps
        notes = decision.notes.isEmpty ? nil : decision.notes
    }

    init(cannotTell reason: String) {
        decision = "cannot tell"
        reasons = [reason]
    }

    private static func encodable(_ drillCase: RequiredRun.Case) -> Drill.Case {
        Drill.Case(
            name: drillCase.name, missing: drillCase.obstacles.map(\.message),
            warning: drillCase.earlierFailures,
            warnings: drillCase.warnings.isEmpty ? nil : drillCase.warnings, declared: drillCase.declared,
            change: drillCase.applied?.change)
    }
}
