import DrillManifest
import Evidence
import Surveys
import Testing

@testable import Judges

/// Gives one service each state before and after a harmless change or a right recovery.
struct ServicesCheckTests {
    private static let label = "office: unit worker.service"

    private static func worker(
        _ state: ServiceStatus.State, enabled: Bool = true, server: Bool = false, started: Bool = false
    ) -> ServiceStatus {
        ServiceStatus(label: label, state: state, isEnabled: enabled, isServer: server, wasStarted: started)
    }

    private func verdict(
        _ before: ServiceStatus?, _ after: ServiceStatus?, booted: ServiceStatus? = nil,
        in name: String = "apply-new-release", edit: (inout CaseRecord) -> Void = { _ in }
    ) async throws -> Verdict {
        var record = try await ReplayTests.record(name)
        var services = ServicesRecord(before: [before].compactMap(\.self))
        services.after = [after].compactMap(\.self)
        services.afterBoot = booted.map { [$0] }
        record.survey?.services = services
        edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test(
        arguments: [
            (nil, worker(.died, started: true), "has died"),
            (nil, worker(.died, enabled: false, started: true), "has died"),
            (worker(.runs), worker(.died), "has died"),
            (worker(.died, enabled: false), worker(.died, started: true), "has died"),
            (worker(.runs), worker(.stopped), "is enabled, but no longer runs"),
            (worker(.runs), worker(.skipped), "does not start"),
            (worker(.runs), worker(.refused), "is enabled, but systemd cannot start it"),
            (worker(.runs, server: true), worker(.ended, started: true), "has ended, and no longer listens"),
        ] as [(ServiceStatus?, ServiceStatus, String)])
    func `a service that is down fails the change`(
        before: ServiceStatus?, after: ServiceStatus, words: String
    )
        async throws
    {
        let found = try await verdict(before, after)
        #expect(
            found.result == .failed && found.reason.hasPrefix("\(Self.label) \(words)"), "\(found.reason)")
    }

    @Test(
        arguments: [
            (worker(.runs), nil), (worker(.runs), worker(.stopped, enabled: false)),
            (worker(.runs), worker(.died, enabled: false)), (worker(.runs), worker(.ended)),
            (worker(.runs), worker(.idle)), (worker(.died), worker(.died)),
            (worker(.starting), worker(.died)), (worker(.refused), worker(.refused)),
            (worker(.skipped), worker(.skipped)), (nil, worker(.ended, started: true)),
        ] as [(ServiceStatus?, ServiceStatus?)])
    func `a service may be retired, end well, or be as broken as before`(
        before: ServiceStatus?, after: ServiceStatus?
    ) async throws {
        let found = try await verdict(before, after)
        #expect(found.result == .passed && found.warnings == nil, "\(found.reason)")
    }

    @Test(
        arguments: [(.stopped, .failed), (.unstarted, .failed), (nil, .passed)]
            as [(ServiceStatus.State?, Verdict.Result)])
    func `a container that ran must run or be removed, whatever its restart policy`(
        state: ServiceStatus.State?, result: Verdict.Result
    ) async throws {
        let label = "office: container worker"
        let found = try await verdict(
            .init(label: label, state: .runs), state.map { .init(label: label, state: $0) })
        #expect(found.result == result, "\(found.reason)")
    }

    @Test func `a service that is only enabled is named, and must run after the boot`() async throws {
        let starts = try await verdict(nil, Self.worker(.unstarted), booted: Self.worker(.runs))
        #expect(
            starts.result == .passed
                && starts.notes?.contains("\(Self.label) is enabled, but was not started.") == true)
        for state in [ServiceStatus.State.died, .unstarted] {
            let found = try await verdict(nil, Self.worker(.unstarted), booted: Self.worker(state))
            #expect(found.result == .failed && found.reason.hasPrefix("the change does not survive a boot"))
        }
    }

    @Test func `a declaration lets a dead service pass, and is listed`() async throws {
        let dead = Self.worker(.died, started: true)
        let declared = try await verdict(nil, dead) { $0.rules?.mayDiffer = [Self.label] }
        #expect(declared.result == .passed && declared.change?.count(of: .declared) == 1)
    }

    @Test func `a service that lacks a file of production is unproven`() async throws {
        let found = try await verdict(nil, Self.worker(.died, started: true)) {
            $0.survey?.services?.lackOfLab = .unproven(.check, "the lab does not have the file /etc/key")
        }
        #expect(found.result == .unproven && found.reason.contains("/etc/key"))
    }

    @Test func `a recovery fails if a service that it has started is dead`() async throws {
        func recovery(leaving state: ServiceStatus.State) async throws -> Verdict {
            try await verdict(nil, Self.worker(state, started: true), in: "right-database")
        }
        let dead = try await recovery(leaving: .died)
        #expect(dead.result == .failed && dead.reason.contains("worker.service has died"))
        let running = try await recovery(leaving: .runs)
        #expect(running.result == .passed)
    }

    @Test func `a new service that only production can start, and one that now ends at once, are unproven`()
        async throws
    {
        for (before, after) in [
            (nil, Self.worker(.skipped)), (Self.worker(.runs), Self.worker(.ended, started: true)),
        ] {
            #expect(try await verdict(before, after).result == .unproven)
            #expect(try await verdict(before, after) { $0.rules?.mayDiffer = [Self.label] }.result == .passed)
        }
    }
}
