import Basics
package import DrillLab
import Evidence
import Foundation
import Judges
import Machines
import Operator
package import Runbooks
package import Surveys

/// A temporary sandbox for trying out runbook sections; it produces no verdict and no evidence.
package struct ScratchSandbox: Sendable {
    package let system: any RunningLab
    private let profile: Profile
    private let secrets: [String: String]
    private let journal: Journal

    /// Restores a sandbox, calls `work` with it, and deletes it afterwards.
    package static func with<Value>(_ fixture: DrillFixture, _ work: (ScratchSandbox) async throws -> Value)
        async throws -> Value
    {
        let sandbox = try await fixture.builder.restore(
            fixture.checkpoint, purpose: "a trial of the runbook's sections")
        return try await with(sandbox, of: fixture.environment.profile, work)
    }

    /// Checks the isolation of a restored sandbox, calls `work` with it, and then deletes the sandbox.
    static func with<Value>(
        _ sandbox: Sandbox, of profile: Profile, _ work: (ScratchSandbox) async throws -> Value
    )
        async throws -> Value
    {
        try await sandbox.closing { sandbox in
            let system = try profile.system(in: sandbox)
            try await Inspection(profile: profile, system: system).proveIsolation { _ in }
            let secrets = try profile.secrets(in: sandbox.safe)
            let journal = try Journal(
                creating: URL(filePath: sandbox.log("sections")), redactor: Redactor(secrets))
            return try await work(
                ScratchSandbox(system: system, profile: profile, secrets: secrets, journal: journal))
        }
    }

    /// Surveys the lab; if a service is still starting, it tries again for a short time.
    package func survey(after earlier: LabSurvey? = nil) async throws -> LabSurvey {
        try await system.settledSurvey(after: earlier)
    }

    /// What has gone wrong in a section; both are nil if nothing has.
    package struct Problems: Sendable {
        /// Why it has stopped early.
        package var failure: String?
        /// The first command that has failed with an error, and after which `shell: as typed` has gone on.
        package var ignoredError: String?
    }

    package func follow(_ section: Section, stepDeadline: Duration) async throws -> Problems {
        let player = SectionPlayer(
            system: system, journal: journal, secrets: secrets,
            learnSecrets: { try? journal.learn(profile.secrets(in: system.sandbox.safe)) },
            human: try profile.manualSteps(), title: section.title, stepDeadline: stepDeadline, say: { _ in })
        let sectionStart = journal.elapsed
        let (outcome, ending) = try await player.follow(section)
        try Task.checkCancellation()
        guard let failure = ending?.explanation.lines.joined(separator: "; ") else {
            let errors = outcome.steps.compactMap { step -> String? in
                guard let failed = step.failedCommands.first, let error = step.lastError else { return nil }
                return
                    "\(outcome.file):\(failed.line): exit status \(failed.status); its last output: `\(error)`"
            }
            return Problems(ignoredError: section.context.shell == .asTyped ? errors.first.map(redact) : nil)
        }
        return Problems(
            failure: redact(
                await addingCauses(to: failure, lastStep: outcome.steps.last, sectionStart: sectionStart)))
    }

    private func addingCauses(to failure: String, lastStep: StepRecord?, sectionStart: Duration) async
        -> String
    {
        // The last step may have failed only because the sandbox lacks something that production has.
        if let lastStep, let explanation = await system.lack(shownBy: lastStep) {
            let whatIsMissing = explanation.facts[0]
            let advice = explanation.next ?? ""
            return "\(failure) (\(whatIsMissing). \(advice))"
        }
        let causes = await system.likelyCauses(
            of: failure.withoutQuoteMarks, since: (journal.elapsed - sectionStart).seconds)
        return failure + causes.map { " (\($0))" }.joined()
    }

    package func redact(_ text: String) -> String { redactKeepingQuotes(text.withoutQuoteMarks) }

    /// For a text that may reach a report, which needs the marks to drop the quotes.
    package func redactKeepingQuotes(_ text: String) -> String { journal.redact(text) }
}
