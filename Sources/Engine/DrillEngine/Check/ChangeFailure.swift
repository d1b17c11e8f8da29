import Basics
import Evidence
package import Judges

/// An error during or after applying a change, together with the services that are broken at that time.
package struct ChangeFailure: Sendable {
    /// The maximum number of broken services that a failure names.
    private static let mostServices = 3

    /// True if a step that applies the change has failed; false if a later check of the lab's health has failed.
    package let isOfAStep: Bool
    /// The error with all the output that it quotes.
    package let error: String
    /// The statements that explain the failure: first its likely cause, and then the effects.
    package let facts: [String]
    /// The wait that has timed out; nil if there was none, or if more time would not have helped.
    package let wait: Objection.Wait?
    private let broken: [BrokenService]

    /// Describes an error, with the broken services and the failing probes that may explain it.
    ///
    /// - Parameter failingProbes: The probes that fail after a failed step, each with its error.
    init(
        _ error: any Error, isOfAStep: Bool, broken: [BrokenService], failingProbes: [String] = [],
        wait: Objection.Wait?
    ) {
        self.isOfAStep = isOfAStep
        self.broken = broken
        let explanation: Explanation = "\(error)"
        self.error = explanation.lines.joined(separator: "\n")
        // `wait` records a wait that has timed out, so that the verdict can blame a busy host. But if a service has
        // died, more time would not have helped, and the host is not to blame.
        let hasDeadService = broken.contains(where: \.hasDied)
        self.wait = hasDeadService ? nil : wait
        let errorLines = (error as? DrillError)?.headline.map { [$0] } ?? explanation.lines
        let probeFacts = failingProbes.prefix(Self.mostServices).map { "this probe fails too: \($0)" }
        facts = Self.causesFirst(errorLines: errorLines, broken: broken, isOfAStep: isOfAStep) + probeFacts
    }

    /// Returns the lines that explain a failure: the likely causes, then the error, then the other broken services.
    private static func causesFirst(errorLines: [String], broken: [BrokenService], isOfAStep: Bool)
        -> [String]
    {
        let services = broken.prefix(mostServices)
        // After a failed health check, every broken service is a likely cause. After a failed step, a service is a
        // likely cause only if the error mentions it, as in "Unable to start nginx.service".
        let causes = services.filter { !isOfAStep || $0.isMentioned(in: errorLines[0]) }
        let causeNames = Set(causes.map(\.name))
        let others = services.filter { !causeNames.contains($0.name) }
        return causes.map(\.words) + errorLines + others.map(\.words)
    }

    /// The error, and the output of each broken service.
    package var fullText: String { ([error] + broken.map(\.output)).joined(separator: "\n") }
}

extension CaseContext {
    /// Describes an error, and adds the services that have broken since the change began.
    ///
    /// - Parameters:
    ///   - isOfAStep: True if a step that applies the change has failed; false if a health check has failed.
    ///   - began: When that step or check began, in seconds since the start of the case.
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

    /// Returns the services that have broken since a time of the case, except those with a name in `ignored`.
    ///
    /// Secrets are removed from their output now. It is shortened later, and half a secret would not be recognised.
    func brokenServices(since moment: Double, ignoring ignored: Set<String>) async -> [BrokenService] {
        guard let system = system.surveyed else { return [] }
        let all = await system.brokenServices(since: now - moment)
        return all.filter { !ignored.contains($0.name) }.map { service in
            var service = service
            service.output = evidence.journal.redact(service.output)
            return service
        }
    }

    /// Runs each probe once, and returns the name and the error of those that fail.
    private func failingProbes() async -> [String] {
        do {
            _ = try await system.becomesHealthy(within: .zero)
            return []
        } catch {
            return (error as? Unhealthy)?.explanation.facts.map(evidence.journal.redact) ?? []
        }
    }
}
