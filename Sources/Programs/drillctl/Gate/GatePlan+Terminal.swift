import Apply
import DrillEngine
import DrillLab
import DrillRunner
import Evidence
import Foundation
import GatePlanning
import Machines

extension GatePlan {
    /// What will be run, and for how long.
    var forecast: String {
        let total = rows.compactMap(\.seconds).reduce(0, +)
        let more = rows.contains { $0.seconds == nil } ? " and a first build" : ""
        let table = Table.columns(
            rows.map { ["  \($0.what)", $0.seconds?.rounded().asTime ?? "some minutes"] })
        return "this will run, for about \(Int((total / 60).rounded(.up))) min\(more):\n\(table)\n"
    }

    /// The labs that the next command may need, of the project in which the gate has last run something.
    typealias Spares = (labs: [SpareLab], project: DrillEnvironment)

    /// Does the work until a part does not pass.
    func passes(wanting spares: inout Spares?) async throws -> Bool {
        for part in work {
            let passed = try await Self.passes(part, wanting: &spares)
            answer("")
            guard passed else { return false }
        }
        return true
    }

    private static func passes(_ work: Work, wanting spares: inout Spares?) async throws -> Bool {
        switch work {
        case .apply(let rehearsal, let next):
            tell(rehearsal.heading)
            let outcome = try await rehearsal.run { if let next { await buildQuietly(next) } }
            spares = (rehearsal.spares(after: outcome), rehearsal.environment)
            return outcome != .notPassed
        case .controls(let drills, let runner, let environment):
            return try await passes(controlsOf: drills, beside: runner, in: environment)
        case .drills(let runner):
            spares = spares ?? ([.ofDrills], runner.environment)
            return try await runner.passes(stopsEarly: true)
        }
    }

    /// Builds a lab if the host has room; a failure shows again when the lab is needed, and is explained then.
    private static func buildQuietly(_ environment: DrillEnvironment) async {
        guard
            let builder = try? await environment.builder(
                reportingTo: BringUp(timings: environment.timings) { _ in }),
            (try? await builder.obstacle()) == nil, (try? await builder.hasCheckpoint()) == false
        else { return }
        environment.say("meanwhile, the lab with the change is built")
        _ = try? await builder.checkpoint()
    }

    private static func passes(
        controlsOf drills: [[DrillCase]], beside runner: Runner?, in environment: DrillEnvironment
    ) async throws -> Bool {
        let outcome = try await Interrupt.guarding("the run") {
            let lab = try await Supervisor.prepare(environment)
            async let isClean = runner?.drillAll(stopsEarly: true) { _ in lab }.isEmpty ?? true
            var reports: [MutationReport] = []
            for cases in drills where reports.allSatisfy(\.isSound) {
                reports.append(
                    try await MutationRun(lab, cases: cases, parts: [.empty], resumes: false).report())
            }
            return (reports: reports, isClean: try await isClean)
        }
        for report in outcome.reports { answer(Mutate.text(report)) }
        return try runner?.hasPassed(expectsAll: false) != false && outcome.isClean
            && outcome.reports.allSatisfy(\.isSound)
    }
}
