import Evidence
import Runbooks

/// The results of the mutations of one drill.
public struct MutationReport: Sendable, Encodable {
    /// A mutation whose verdict is known beforehand, in one case.
    public struct Control: Sendable, Encodable {
        /// The case.
        public let `case`: String
        /// The name of the mutation.
        public let mutation: String
        /// The verdict.
        public let verdict: String
        /// Whether a sound drill gives that verdict.
        public let asExpected: Bool
        /// The verdict's reason.
        public let reason: String

        init(_ mutation: Mutation, of one: DrillCase, _ verdict: Verdict) {
            self.case = one.name
            self.mutation = mutation.name
            self.verdict = verdict.result.rawValue
            reason = verdict.reason
            asExpected =
                switch mutation {
                case .faultOff: verdict.cause == .notConfirmed
                case .emptySection:
                    verdict.result == .failed || (one.healsItself && verdict.result == .passed)
                case .none, .without: verdict.result == .passed
                }
        }
    }

    /// The result of the drill without one step.
    public struct StepResult: Sendable, Encodable {
        /// Whether the recovery needs a step.
        public enum Finding: String, Sendable, Encodable {
            /// A case fails without it.
            case needed
            /// Every case passes without it, and its commands change nothing.
            case onlyLooks = "only looks"
            /// Every case passes without it.
            case notNeeded = "not needed"
            /// No case fails without it, but one was unproven.
            case unproven
        }

        /// The step's line in the runbook.
        public let line: Int
        /// Its text.
        public let step: String
        /// Whether the recovery needs this step.
        public let finding: Finding
        /// The case that failed without it, or was unproven.
        public let `case`: String?
        /// That verdict's reason.
        public let reason: String?

        init(_ step: Step, without verdicts: [Verdict]) {
            let telling = verdicts.first { $0.result == .failed } ?? verdicts.first { $0.result == .unproven }
            line = step.position
            self.step = step.item
            self.case = telling?.case
            reason = telling?.reason
            finding =
                switch telling?.result {
                case .failed: .needed
                case .unproven: .unproven
                default:
                    step.block.map { ReadOnlyCommands.only(in: $0.script) } == true ? .onlyLooks : .notNeeded
                }
        }
    }

    /// The result of the drill without one exemption.
    package struct ExemptionResult: Sendable, Encodable {
        package let exemption: String
        /// The cases that it holds for.
        package let cases: [String]
        package var finding = StepResult.Finding.notNeeded
        /// What happened without it, unless it is not needed.
        package var reason: String?
    }

    /// The drill.
    public let drill: String
    /// The drill as written, with an empty section and without its fault.
    public var controls: [Control] = []
    /// The steps, in the runbook's order.
    public var steps: [StepResult] = []
    package var exemptions: [ExemptionResult] = []

    /// Whether every control came out as expected, every step is needed or only looks, and every exemption is needed.
    public var isSound: Bool {
        controls.allSatisfy(\.asExpected) && steps.allSatisfy { [.needed, .onlyLooks].contains($0.finding) }
            && exemptions.allSatisfy { $0.finding == .needed }
    }
}
