import Basics
import Evidence
package import Judges

/// A unit or a container that has died and is not well again, or a pod that is not ready.
package struct BrokenService: Decodable, Sendable {
    /// Such as `unit nginx.service on web`.
    package let name: String
    let hasDied: Bool
    /// The last lines that it has printed.
    package var output: String

    /// Its name with its own last error.
    var words: String {
        "\(name) \(hasDied ? "has failed" : "is not ready")" + (LastError.of(output).map { ": \($0)" } ?? "")
    }
}

/// A step of a change that has failed, or a check of the lab after it, with the services that are broken then.
package struct ChangeFailure: Sendable {
    /// The maximum number of broken services that a failure names.
    private static let mostServices = 3

    /// Whether a step has failed, and not a later check of the lab's health.
    package let isOfAStep: Bool
    /// The error with all the output that it quotes.
    package let error: String
    /// The cause first, and then what has followed from it.
    package let facts: [String]
    /// The wait that has expired, if more time might have helped.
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
        // A service that has died is a definite answer, which a busy host does not explain.
        self.wait = broken.contains(where: \.hasDied) ? nil : wait
        let own = (error as? DrillError)?.headline.map { [$0] } ?? explanation.lines
        // A step's own error is the cause, unless it only says that a service has not started.
        let named = broken.prefix(Self.mostServices)
        let causes = named.filter { service in
            !isOfAStep || service.name.split(separator: " ").dropFirst().first.map(own[0].contains) == true
        }
        let others = named.filter { service in !causes.contains { $0.name == service.name } }
        let probes = failingProbes.prefix(Self.mostServices).map { "this probe fails too: \($0)" }
        facts = causes.map(\.words) + own + others.map(\.words) + probes
    }

    /// The error, and the output of each broken service.
    package var fullText: String { ([error] + broken.map(\.output)).joined(separator: "\n") }
}

extension CaseLab {
    /// Explains an error by the services that have broken since the change began.
    func failure(_ error: any Error, isOfAStep: Bool, since began: Double, in record: CaseRecord) async
        -> ChangeFailure
    {
        let wait = error.isExpiredWait ? wait(since: began) : nil
        let all =
            await (system as? any ProbedSystem)?.brokenServices(since: now - (record.injected ?? began)) ?? []
        // A secret may be longer than the part of a line that is quoted, so it is taken out first.
        let broken = all.filter { !record.crashes.restless.contains($0.name) }.map { service in
            var service = service
            service.output = evidence.journal.redact(service.output)
            return service
        }
        // A step may fail because an earlier step has broken something that still runs, such as a certificate.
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
