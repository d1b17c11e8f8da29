import Basics
import Evidence
package import Judges

/// A unit or a container that has died and is not well again, or a pod that is not ready.
package struct BrokenService: Decodable, Sendable {
    /// The service's kind, name and place, such as `unit nginx.service on web`.
    package let name: String
    let hasDied: Bool
    /// The last lines that the service has printed.
    package var output: String

    /// A phrase such as `unit nginx.service on web has failed`, followed by the last error in the service's output.
    var words: String {
        "\(name) \(hasDied ? "has failed" : "is not ready")" + (LastError.of(output).map { ": \($0)" } ?? "")
    }
}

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

    /// - Parameter failingProbes: The probes that fail after a failed step, each with its error.
    init(
        _ error: any Error, isOfAStep: Bool, broken: [BrokenService], failingProbes: [String] = [],
        wait: Objection.Wait?
    ) {
        self.isOfAStep = isOfAStep
        self.broken = broken
        let explanation: Explanation = "\(error)"
        let text = explanation.lines.joined(separator: "\n")
        self.error = text
        // A timeout may later be blamed on a busy host. That does not explain a dead service, so the wait is dropped then.
        self.wait = broken.contains(where: \.hasDied) ? nil : wait
        let errorLines = (error as? DrillError)?.headline.map { [$0] } ?? explanation.lines
        // Causes are listed before the error. For a failed health check, each broken service counts as a cause. For a
        // failed step, a service only counts if the error names it, as in "Unable to start nginx.service".
        let listedServices = broken.prefix(Self.mostServices)
        let causes = listedServices.filter { service in
            !isOfAStep
                || service.name.split(separator: " ").dropFirst().first.map(errorLines[0].contains) == true
        }
        let others = listedServices.filter { service in !causes.contains { $0.name == service.name } }
        let probes = failingProbes.prefix(Self.mostServices).map { "this probe fails too: \($0)" }
        facts = causes.map(\.words) + errorLines + others.map(\.words) + probes
    }

    /// The error, and the output of each broken service.
    package var fullText: String { ([error] + broken.map(\.output)).joined(separator: "\n") }
}

extension CaseLab {
    /// Returns an error together with the services that have broken since the change began, which may explain it.
    func failure(_ error: any Error, isOfAStep: Bool, since began: Double, in record: CaseRecord) async
        -> ChangeFailure
    {
        let wait = error.isExpiredWait ? wait(since: began) : nil
        let allBroken =
            await (system as? any ProbedSystem)?.brokenServices(since: now - (record.injected ?? began)) ?? []
        // Only a part of the output is quoted later. Secrets are removed first, since half a secret is not recognised.
        let broken = allBroken.filter { !record.crashes.restless.contains($0.name) }.map { service in
            var service = service
            service.output = evidence.journal.redact(service.output)
            return service
        }
        // A step may fail although all services run, for example if an earlier step has installed a bad certificate. The
        // probes may then show the cause.
        let probes = isOfAStep && broken.isEmpty ? await failingProbes() : []
        return ChangeFailure(error, isOfAStep: isOfAStep, broken: broken, failingProbes: probes, wait: wait)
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
