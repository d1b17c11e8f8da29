import Foundation
import Judges
import Machines
import Surveys

extension DrillFixture {
    /// Finds in the cache what changes by itself in this checkpoint's lab, or learns it in a sandbox of its own.
    ///
    /// - Throws: An error if the lab cannot be restored.
    func churn() async throws -> LearnedChurn {
        guard let profile = environment.profile as? any SurveyedProfile else { return LearnedChurn() }
        var key = CacheKey()
        try key.add("checkpoint", file: checkpoint.entry.manifest)
        try profile.addSurveyInputs(to: &key)
        for (name, source) in SurveyRequest.modules { key.add("reader \(name)", string: source) }
        do {
            let entry = try await environment.cache.entry(kind: "survey", key: key) { folder in
                environment.say("learning what changes by itself in a healthy lab, once for this lab")
                let learned = try await builder.restore(
                    checkpoint, purpose: "learning what changes by itself"
                )
                .closing { await learn(in: $0) }
                // Throwing keeps it out of the cache, so the next run tries again.
                guard learned.doubt == nil else { throw learned }
                try JSONEncoder().encode(learned.churn).write(to: URL(filePath: "\(folder)/churn.json"))
            }
            defer { withExtendedLifetime(entry) {} }
            let data = try Data(contentsOf: URL(filePath: "\(entry.path)/churn.json"))
            return LearnedChurn(churn: try JSONDecoder().decode(Churn.self, from: data), doubt: nil)
        } catch let partial as LearnedChurn {
            return partial
        }
    }

    /// Surveys a healthy lab, has clients write to it, restarts it, and surveys it again.
    private func learn(in sandbox: Sandbox) async -> LearnedChurn {
        var learned = LearnedChurn()
        do {
            guard let system = try environment.profile.system(in: sandbox) as? any SurveyedSystem else {
                return learned
            }
            try await Inspection(profile: environment.profile, system: system).proveIsolation { _ in }
            environment.say("learning: reading the lab before and after clients write")
            let first = try await system.settledSurvey()
            try await LedgerClients.writeOnce(to: system)
            // This much is known even of a lab that does not come back from a restart.
            let running = try await system.settledSurvey(after: first)
            learned.churn = Churn(from: first, to: running)
            environment.say("learning: restarting the machines, then reading the lab again")
            _ = try await system.restart()
            // At first every service is waited for, and then only those that should start at a boot.
            var churn = Churn()
            for seconds in [30, 90] {
                let (booted, _) = try await system.survey(
                    untilLike: first, within: .seconds(seconds) * sandbox.provider.slowdown
                ) { SurveyComparison(from: first, to: $0, churn: churn) }
                churn = Churn(from: first, running: running, booted: booted)
                if churn.boot.late.isEmpty { return LearnedChurn(churn: churn, doubt: nil) }
            }
            let late = churn.boot.late.joined(separator: ", ")
            return LearnedChurn(
                churn: churn, doubt: "even without a fault, these are missing 2 min after a boot: \(late)")
        } catch {
            learned.doubt = "\(error)"
            return learned
        }
    }
}
