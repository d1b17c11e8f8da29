package import Findings

/// One answer that differs from the base's.
package struct AnswerDifference: Sendable, Equatable {
    package enum Weight: Sendable {
        /// A stranger now gets access that the base refused.
        case opened
        /// Something has worked in the base, and no longer does.
        case lost
        /// Something may be lost, and no rule can tell.
        case unsure
        /// The difference cannot hurt production, and is only listed.
        case listed
    }

    package let weight: Weight
    package let answer: Answer
    /// What is different, in words that follow the answer's label.
    package let detail: String

    init(_ weight: Weight, _ answer: Answer, _ detail: String) {
        self.weight = weight
        self.answer = answer
        self.detail = detail
    }

    package var sentence: String { "\(answer.label) \(detail)" }

    /// Whether it keeps a case from passing, unless it is declared.
    package var isFailure: Bool { [.opened, .lost, .unsure].contains(weight) }

    /// The `mayDiffer` entries that allow this difference; a port's entry covers losses behind it, but not new access.
    package func entries(among declared: Declarations) -> [String] {
        let ofPort = weight == .opened ? nil : answer.portLabel
        return [answer.label, ofPort].compactMap(\.self).flatMap(declared.matching)
    }
}
