import DrillLab
import Evidence
import Runbooks

/// The results of the mutations of one drill.
package struct MutationReport: Sendable, Encodable {
    /// The result of a case that ran as written, with an empty section, or without its fault.
    ///
    /// For these three runs, the correct verdict is known in advance. For example, an empty section should fail.
    package struct Control: Sendable, Encodable {
        /// The case.
        package let `case`: String
        /// The name of the mutation.
        package let mutation: String
        /// The verdict.
        package let verdict: String
        /// Whether this is the verdict that a correct drill should give.
        package let asExpected: Bool
        /// The verdict's reason.
        package let reason: String

        init(_ mutation: Mutation, of one: DrillCase, _ verdict: Verdict) {
            self.case = one.name
            self.mutation = mutation.name
            self.verdict = verdict.result.rawValue
            reason = verdict.reason
            asExpected = mutation.expects(verdict, of: one)
        }
    }

    /// The result of the drill without one step.
    package struct StepResult: Sendable, Encodable {
        /// Whether the recovery needs a step.
        package enum Need: String, Sendable, Encodable {
            /// At least one case fails without the step.
            case needed
            /// Every case passes without the step, but the step only runs commands that change nothing, such as a check.
            case onlyLooks = "only looks"
            /// Every case passes without the step.
            case notNeeded = "not needed"
            /// No case fails without the step, but at least one is unproven.
            case unproven
        }

        /// The step's line in the runbook.
        package let line: Int
        /// The text of the step.
        package let step: String
        /// Whether the recovery needs this step.
        package let finding: Need
        /// The case that failed or was unproven without the step; nil if all cases passed.
        package let `case`: String?
        /// Why a case did not pass without the step; nil if all cases passed.
        package let reason: String?

        init(_ step: Step, without verdicts: [Verdict]) {
            let failed = verdicts.first { $0.result == .failed }
            let unproven = verdicts.first { $0.result == .unproven }
            let decisive = failed ?? unproven
            line = step.position
            self.step = step.item
            self.case = decisive?.case
            reason = decisive?.reason
            if failed != nil {
                finding = .needed
            } else if unproven != nil {
                finding = .unproven
            } else if let block = step.block, ReadOnlyCommands.only(in: block.script) {
                finding = .onlyLooks
            } else {
                finding = .notNeeded
            }
        }
    }

    /// The result of running a drill without one of its exemptions.
    package struct ExemptionResult: Sendable, Encodable {
        package let exemption: String
        package let cases: [String]
        package var finding = StepResult.Need.notNeeded
        /// The reason why the exemption is needed or unproven; nil if it is not needed.
        package var reason: String?
    }

    /// The drill.
    package let drill: String
    /// The results of the drill as written, with an empty section, and without its fault.
    package var controls: [Control] = []
    /// The steps, in the runbook's order.
    package var steps: [StepResult] = []
    package var exemptions: [ExemptionResult] = []

    var passesAsWritten: Bool {
        let unchangedRuns = controls.filter { $0.mutation == Mutation.none.name }
        return unchangedRuns.allSatisfy(\.asExpected)
    }

    /// Whether the mutations have found nothing wrong with the drill or its section.
    ///
    /// Every control must have its expected verdict. Every step must be needed, unless its commands change nothing.
    /// Every exemption must be needed.
    package var isSound: Bool {
        let controlsAreRight = controls.allSatisfy(\.asExpected)
        let stepsAreUseful = steps.allSatisfy { $0.finding == .needed || $0.finding == .onlyLooks }
        let exemptionsAreNeeded = exemptions.allSatisfy { $0.finding == .needed }
        return controlsAreRight && stepsAreUseful && exemptionsAreNeeded
    }
}
