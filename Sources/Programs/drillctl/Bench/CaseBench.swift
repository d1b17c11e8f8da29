import DrillEngine
import DrillLab
import Evidence
import Foundation
import Machines
import Report

/// Measures what an operator waits for: a restore, a case, and many cases at once.
struct CaseBench {
    let fixture: DrillFixture
    let cases: [DrillCase]
    /// Where the measured cases leave their evidence, which the gate never sees.
    let store: EvidenceStore

    /// Takes all measurements, one after another, and returns them as Markdown.
    ///
    /// - Parameter other: A case of another profile to compare with.
    func report(restores count: Int, against other: (fixture: DrillFixture, case: DrillCase)?) async throws
        -> String
    {
        let (restored, stages) = try await restores(count)
        tell("an idle sandbox for 30 s …")
        let idle = try await restore().closing { try await IdleCost(of: $0, over: .seconds(30)) }
        var alone = Samples()
        let run = CurrentRun(.controls, in: store)
        for one in cases { alone.note(try await Self.time([one], on: fixture, in: run)) }
        let phases = try PhaseTable.markdown(store) ?? ""
        let played = try DrillPhases.newest(in: store).values.flatMap(\.values).reduce(0) { $0 + $1.played }
        let together = try await Self.time(cases, on: fixture, in: run).seconds

        let name = fixture.environment.profile.name
        var rows = [restored.cells("restore to verified healthy"), alone.cells("a case, restore included")]
        let serial = alone.seconds.reduce(0, +)
        let checks = 1 - (played + restored.median * Double(cases.count)) / serial
        var lines = [
            "\(Int((100 * checks).rounded())) % of a case's time is neither the boot of its restore, nor its fault, nor its section.",
            "\(cases.count) cases take \(serial.asTime) one after the other and \(together.asTime) side by side: "
                + "\(hundredths(serial / together)) times as fast.",
            "An idle sandbox takes \(hundredths(idle.cores)) cores and \(idle.memoryMB) MiB.",
        ]
        if let other {
            var theirs = Samples()
            theirs.note(
                try await Self.time([other.case], on: other.fixture, in: CurrentRun(.controls, in: store)))
            let otherName = other.fixture.environment.profile.name
            rows.append(theirs.cells("a case of \(otherName), restore included"))
            lines.append(
                "A case of \(name) takes \(hundredths(alone.median / theirs.median)) of the time of one of \(otherName)."
            )
        }
        // `stages` covers the provider's work and the health check. The remaining time is the lab's own start-up.
        var waiting = Samples()
        for (index, total) in restored.seconds.enumerated() {
            waiting.note(.seconds(stages.values.reduce(total) { $0 - $1.seconds[index] }))
        }
        let ofStages = Stages.Stage.allCases.compactMap { stages[$0]?.cells($0.rawValue) }
        let heads = ["times", "median", "best", "worst"]
        return [
            "Profile \(name) on \(fixture.environment.provider.name), \(Bench.hardware).",
            Table.markdown(["what"] + heads, rows), lines.joined(separator: "\n"),
            Table.markdown(
                ["of a restore"] + heads, ofStages + [waiting.cells("the rest: services start, afterBoot")]),
            "Time per phase of a case after the restore, as medians:", phases,
        ].joined(separator: "\n\n")
    }

    private func restore() async throws -> Sandbox {
        try await fixture.builder.restore(fixture.checkpoint, purpose: "bench", use: .visit)
    }

    private func restores(_ count: Int) async throws -> (Samples, [Stages.Stage: Samples]) {
        var restored = Samples()
        var stages = [Stages.Stage: Samples]()
        for number in 1...count {
            let began = ContinuousClock.now
            let (sandbox, noted) = try await Stages.collecting { try await restore() }
            let taken = began.duration(to: .now)
            await sandbox.close()
            restored.note(taken)
            for (stage, seconds) in noted { stages[stage, default: Samples()].note(seconds) }
            tell("restore \(number) of \(count): \(hundredths(taken.seconds)) s")
        }
        return (restored, stages)
    }

    /// Times the cases side by side; throws if one does not pass, since its time would mean nothing.
    private static func time(_ cases: [DrillCase], on fixture: DrillFixture, in run: CurrentRun) async throws
        -> Duration
    {
        tell(
            "drilling \(cases.count == 1 ? "\(cases[0].drill) / \(cases[0].name)" : "\(cases.count) cases side by side") …"
        )
        let began = ContinuousClock.now
        try await withThrowingTaskGroup { group in
            for one in cases {
                group.addTask {
                    let outcome = try await fixture.run(one, in: run) { $0.say = { _ in } }
                    guard case .ran(let verdict, _) = outcome, verdict.result != .passed else { return }
                    throw DrillError("\(one.drill) / \(one.name) did not pass", lastSeen: verdict.reason)
                }
            }
            for try await _ in group {}
        }
        return began.duration(to: .now)
    }
}
