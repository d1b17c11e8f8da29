package import Basics
package import Runbooks

/// What happens while a section is followed, for the journal.
package enum SectionEvent: Sendable, Equatable {
    /// A step begins: its line, who does it, its item, and the script with its placeholders bound.
    case stepStarted(line: Int, role: Role, item: String, command: String)
    /// The human answered a prompt by typing the named secret.
    case humanAnswered(line: Int, prompt: String, secretName: String)
    /// The human ran a manual action: what was seen, and what was done about it.
    case errandRun(line: Int, saw: String, did: String)
    /// A step ended, successfully or not.
    case stepFinished(StepRecord)
}

/// The result of following a section.
package struct SectionOutcome: Sendable, Equatable {
    /// How it ended.
    package enum End: Sendable, Equatable {
        /// Every step succeeded; a section without steps is followed, too.
        case followed
        /// A step failed; none after it was run.
        case failed(line: Int, reason: String)
        /// Nothing was run: the human's table has no entry for this [HUMAN] item, or its manual action cannot be run here.
        ///
        /// The verdict is unproven.
        case unplayed(line: Int, item: String)
        /// Nothing was run: the section cannot be followed to the letter, for example because a placeholder is unbound.
        case notRun([RunbookProblem])
        /// The task was cancelled at this line. The verdict is unproven.
        case interrupted(line: Int)
    }

    /// How it ended.
    package var end: End
    /// The runbook's file name for messages.
    package var file: String
    /// The steps that were begun, in their order.
    package var steps: [StepRecord]
    /// The declared minutes of the [HUMAN] items that were begun; they count towards recovery.
    package var humanMinutes: Double

    /// What kept the section from being followed, as `CLUSTER_RECOVERY.md:LINE: …`; nil when nothing did.
    package var message: String? {
        switch end {
        case .followed: nil
        case .failed(let line, let reason): "\(file):\(line): \(reason)"
        case .unplayed(let line, let item):
            "\(file):\(line): human.yml has no entry for `\(item)`; add one"
        case .notRun(let problems): problems.map(\.description).joined(separator: "\n")
        case .interrupted(let line): "\(file):\(line): the run was stopped during this step"
        }
    }
}

extension SectionOutcome {
    /// ``message`` as separate facts, with the file and line of a failed step.
    package var explanation: Explanation? {
        guard case .failed(let line, let reason) = end else { return message.map { Explanation([$0]) } }
        return Explanation(steps.last?.facts ?? [reason.asQuote], at: .init(file: file, line: line))
    }
}
