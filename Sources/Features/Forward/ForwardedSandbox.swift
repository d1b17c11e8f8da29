package import DrillEngine
import DrillLab
import DrillManifest
package import Machines

/// The sandbox that `drillctl forward` connects to, or its replacement after a `drillctl restore`.
package struct ForwardedSandbox: Sendable {
    private let first: SandboxRoll.Entry
    private let runs: RunFolders

    /// How long a restore may leave no sandbox at all, between the end of one and the start of the next.
    private static let gap = Duration.seconds(5)

    package init(_ entry: SandboxRoll.Entry, in runs: RunFolders) {
        first = entry
        self.runs = runs
    }

    /// The lab's current sandbox, which may still be starting; nil if there is none.
    package var current: SandboxRoll.Entry? {
        let roll = SandboxRoll(runs: runs)
        if let same = roll.entries.first(where: { $0.id == first.id && $0.isOwned }) { return same }
        return roll.entries.first {
            $0.isLab && $0.isOwned && $0.record?.project == first.record?.project
                && $0.record?.purpose == first.record?.purpose && $0.record?.profile == first.record?.profile
        }
    }

    /// The host's path of the lab's CA certificate; nil if the secret store has none, or the project cannot be read.
    package var authority: String? {
        guard let inside = try? manifest()?.operatorSide.authority, inside.hasPrefix("/safe/") else {
            return nil
        }
        return first.folder + inside
    }

    /// Whether the lab is on the built-in base, so that its Ingress hosts and API server are forwarded.
    package var isGitOps: Bool { (try? manifest())?.gitOps != nil }

    /// The targets that its manifest lists.
    ///
    /// - Throws: ``DrillError`` if there are none.
    package func listedTargets() throws -> [String] {
        guard let targets = try manifest()?.operatorSide.forwards, !targets.isEmpty else {
            throw DrillError(
                "the profile of \(first.id) lists nothing under `operator.forward`",
                next: "name what to forward, as in `drillctl forward \(first.machines.first ?? "HOST"):443`")
        }
        return targets
    }

    /// Returns when the lab has ended and nothing has taken its place.
    package func waitUntilGone() async throws {
        var lastSeen = ContinuousClock.now
        while lastSeen.duration(to: .now) < Self.gap {
            try await Task.sleep(for: .milliseconds(500))
            if current != nil { lastSeen = .now }
        }
    }

    private func manifest() throws -> ProfileManifest? {
        try first.record.flatMap {
            try Checkout().project(ofProfile: $0.profile).profile(named: $0.profile)
        }?.manifest
    }
}
