import Boundary
import ContainerProvider
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines

/// A request to resume a failed build, with the name of the provider that is wanted.
typealias ResumeRequest = LabRequest<String, SupervisorReport>

/// Keeps the machines of a failed bring-up in the supervisor, and resumes the build when `drillctl up` asks.
struct Keeping {
    private let lab: FailedBuild
    private let environment: DrillEnvironment
    private var sandbox: Sandbox { lab.sandbox }

    /// How long the machines are kept after the last attempt: a person's working day.
    private static let hours = 12

    /// Whether the machines of a failed bring-up are kept; nobody is there to look at them in CI.
    static func isWanted(for environment: DrillEnvironment) -> Bool {
        !environment.settings.isCI
    }

    /// Lets `drillctl ssh` and `shell` enter the machines, and makes `drillctl list` show them as held.
    init(_ lab: FailedBuild, of environment: DrillEnvironment) throws {
        self.lab = lab
        self.environment = environment
        try WayIn.leave(to: environment.profile.system(in: sandbox))
        try FailedBuildMark(of: environment.profile).leave(in: sandbox)
        try HostFiles.write("", to: holdFile)
    }

    private var holdFile: String { "\(sandbox.folder)/hold" }

    /// Why an attempt has failed, and what can be done now, line by line.
    func report(of error: any Error) -> SupervisorReport {
        var lines = ["\(error)"]
        if let error = error as? DrillError {
            let seen = (error.lastSeen ?? "").split(separator: "\n").map { "  \($0)" }
            lines = [error.what] + seen + [error.next.map { "next: \($0)" }].compactMap(\.self)
        }
        let machine = sandbox.plan.machines[0].name
        let ways = [
            lab.playLog.map { "  the plays' log:  \($0)" },
            "  get in:          drillctl ssh \(machine), or drillctl shell",
            "  after an edit:   drillctl up",
            "  end:             drillctl down",
        ]
        let heading =
            "the machines are kept as \(sandbox.id), for \(Self.hours) hours, without outbound network access"
        return .kept(lines + [heading] + ways.compactMap(\.self))
    }

    /// Answers each `drillctl up`, until the lab is released or ended, or its time is over.
    func serve() async {
        while let request = await nextRequest() {
            // The attempt stops when the command that asked for it ends, for example by Ctrl-C. The machines stay.
            await withTaskGroup { group in
                group.addTask { request.answer(await attempt(for: request)) }
                group.addTask { await request.asker.waitUntilEnded() }
                await group.next()
                group.cancelAll()
            }
        }
    }

    private func nextRequest() async -> ResumeRequest? {
        try? await eventually(
            "`drillctl up` asks", within: .seconds(Self.hours * 3600), every: .milliseconds(200)
        ) {
            () -> ResumeRequest? in
            guard sandbox.namespace.isOpen, exists(holdFile) else { throw Hopeless("the lab is released") }
            return ResumeRequest.take(from: sandbox.folder)
        }
    }

    private func attempt(for request: ResumeRequest) async -> SupervisorReport {
        let start = ContinuousClock.now
        do {
            let edited = try DrillEnvironment(profile: environment.profile.name, provider: request.question) {
                request.answer(.says($0))
            }
            let builder = try await edited.builder()
            if let part = await lab.difference(from: builder) { return .outdated(part) }
            // Hold the image during the attempt, so that nobody prunes it from the cache.
            let image = try await ContainerImage(for: builder)
            defer { withExtendedLifetime(image) {} }
            if let offers = image.offers { try await lab.deliverOffers(from: offers, for: builder) }
            try await lab.resume(with: builder)
            return .ready(LabUp(sandbox, profile: edited.profile.name, since: start))
        } catch {
            return report(of: error)
        }
    }
}

extension ProcessIdentity {
    /// Returns when the process has ended, or this task is cancelled.
    func waitUntilEnded() async {
        _ = try? await eventually(
            "process \(pid) ends", within: .seconds(7 * 86_400), every: .milliseconds(200)
        ) {
            () -> Bool? in isAlive ? nil : true
        }
    }
}
