import Basics
import DrillLab
import Evidence
package import Judges
import Provisioning

/// An error during or after applying a change, together with the services that are broken at that time.
package struct ChangeFailure: Sendable {
    private static let maxNamedServices = 3

    /// True if a step that applies the change has failed; false if a later check of the lab's health has failed.
    package let isOfAStep: Bool
    /// The error with all the output that it quotes.
    package let error: String
    /// The statements that explain the failure: first its likely cause, and then the effects.
    package let facts: [String]
    /// The wait that has timed out; nil if there was none, or if more time would not have helped.
    package let wait: Objection.Wait?
    /// Whether the cluster lacks a kind of objects that production may have from an operator.
    package let lacksOperator: Bool
    private let broken: [BrokenService]

    init(
        _ error: any Error, isOfAStep: Bool, broken: [BrokenService], failingProbes: [String] = [],
        wait: Objection.Wait?
    ) {
        self.isOfAStep = isOfAStep
        self.broken = broken
        lacksOperator = (error as? Unhealthy)?.lacksOperator == true
        let explanation: Explanation = "\(error)"
        self.error = explanation.lines.joined(separator: "\n").withoutQuoteMarks
        // If a service has died, more time would not have helped, so the verdict must not blame a busy host.
        let hasDeadService = broken.contains(where: \.hasDied)
        self.wait = hasDeadService ? nil : wait
        let errorLines = (error as? DrillError)?.quotedHeadline.map { [$0] } ?? explanation.lines
        let probeFacts = failingProbes.prefix(Self.maxNamedServices).map { "this probe fails too: \($0)" }
        facts = Self.causesFirst(errorLines: errorLines, broken: broken, isOfAStep: isOfAStep) + probeFacts
    }

    private static func causesFirst(errorLines: [String], broken: [BrokenService], isOfAStep: Bool)
        -> [String]
    {
        let services = broken.prefix(maxNamedServices)
        // After a failed health check, every broken service is a likely cause. After a failed step, a service is a
        // likely cause only if the error mentions it, as in "Unable to start nginx.service".
        let causes = services.filter { !isOfAStep || errorLines[0].contains($0.shortName) }
        let causeNames = Set(causes.map(\.name))
        let others = services.filter { !causeNames.contains($0.name) }
        return causes.map(\.words) + errorLines + others.map(\.words)
    }

    package var fullText: String { ([error] + broken.map(\.output)).joined(separator: "\n") }
}

extension CaseContext {
    /// Describes an error, and adds the services that have broken since the change began.
    ///
    /// - Parameter began: When the failed step or check began, in seconds since the start of the case.
    package func failure(_ error: any Error, isOfAStep: Bool, since began: Double, in record: CaseRecord)
        async
        -> ChangeFailure
    {
        let wait = error.isExpiredWait ? wait(since: began) : nil
        let changeBegan = record.injected ?? began
        let crashingBeforeChange = record.crashes.restless
        let broken = await brokenServices(since: changeBegan, ignoring: crashingBeforeChange)
        // A step may fail although all services run, for example if an earlier step has installed a bad certificate. The
        // probes may then show the cause.
        let probes = isOfAStep && broken.isEmpty ? await failingProbes() : []
        return ChangeFailure(error, isOfAStep: isOfAStep, broken: broken, failingProbes: probes, wait: wait)
    }

    /// Secrets are removed from the output now, because it is shortened later and half a secret would not be recognised.
    func brokenServices(since moment: Double, ignoring ignored: Set<String>) async -> [BrokenService] {
        let all = await system.brokenServices(since: now - moment)
        return all.filter { !ignored.contains($0.name) }.map { service in
            var service = service
            service.output = evidence.journal.redact(service.output)
            return service
        }
    }

    private func failingProbes() async -> [String] {
        do {
            _ = try await system.becomesHealthy(within: .zero)
            return []
        } catch {
            return (error as? Unhealthy)?.explanationWithQuotes.facts.map(evidence.journal.redact) ?? []
        }
    }
}
