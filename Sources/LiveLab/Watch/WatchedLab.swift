import DrillComponents
import DrillKit
import Evidence
import Machines

/// The sandbox of `drillctl watch`, with the profile as one save has left it.
struct WatchedLab: ChangeTarget {
    let sandbox: Sandbox
    let profile: ManifestProfile
    let fixture: DrillFixture

    /// Steps that end sooner than this print nothing of their own.
    private static let quietFor = Duration.seconds(10)

    var settle: Duration { profile.manifest.settle * sandbox.provider.slowdown }

    func names(for files: Set<String>) -> [String] { rollout(files).names }

    func hasProbes(for files: Set<String>) -> Bool {
        files.contains(profile.manifestFile) || !rollout(files).isEmpty
    }

    func apply(_ files: Set<String>) async throws {
        let began = ContinuousClock.now
        let progress = BringUp(timings: fixture.environment.timings) { line in
            if began.duration(to: .now) > Self.quietFor { fixture.environment.say(redact(line)) }
        }
        try await redactingErrors { try await rollout(files).apply(in: sandbox, progress: progress) }
    }

    func becomesHealthy(after files: Set<String>, within timeout: Duration) async throws {
        try await redactingErrors {
            // An edit of the manifest may be one of any probe.
            if files.contains(profile.manifestFile) {
                _ = try await profile.system(in: sandbox).becomesHealthy(within: timeout)
            } else {
                _ = try await rollout(files).becomesHealthy(in: sandbox, within: timeout)
            }
        }
    }

    func logs(for files: Set<String>) async -> String? { await rollout(files).logs(in: sandbox) }

    private func rollout(_ files: Set<String>) -> Rollout { Rollout(of: files.sorted(), in: profile) }

    private func redactingErrors(_ body: () async throws -> Void) async throws {
        do { try await body() } catch { throw DrillError(redact("\(error)")) }
    }

    /// The secret store is read each time, since a step may have added to it.
    private func redact(_ text: String) -> String {
        let redactor = try? fixture.redactor().adding(profile.secrets(in: sandbox.safe))
        return redactor?.redact(text) ?? "not shown, since the secrets in \(sandbox.safe) cannot be read"
    }
}
