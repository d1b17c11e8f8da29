import Testing

@testable import Operator

/// A manual action is what the human does by hand, such as switching a machine on, before he types anything.
///
/// It is reported with what he saw. If nobody can run it, the item is unplayed.
@Suite struct ManualActionTests {
    static let text = "# Recovery\n\n[HUMAN] Switch it on.\n\n[AGENT] Go on.\n\n```sh\ntrue\n```\n"
    static let table = "- item: '[HUMAN] Switch it on.'\n  minutes: 4\n  does: bring-back"

    private func follow(
        _ errands: ManualActionRunner?, onEvent: (SectionEvent) -> Void = { _ in }
    ) async throws -> SectionOutcome {
        let human = try SimulatedHuman(table: HumanTable(yaml: Self.table, name: "human.yml"), secrets: [:])
        return try await Following(human: human, errands: errands)(Self.text, onEvent: onEvent)
    }

    @Test func itIsRunAndTold() async throws {
        var told: [SectionEvent] = []
        let hands: ManualActionRunner = { ManualActionReport(saw: "pi1 off", did: "\($0.rawValue): pi1") }
        let outcome = try await follow(hands) { told.append($0) }
        #expect(outcome.end == .followed)
        #expect(outcome.humanMinutes == 4)
        #expect(told.contains(.errandRun(line: 3, saw: "pi1 off", did: "bring-back: pi1")))
    }

    @Test func oneThatFailsEndsTheSectionAtItsLine() async throws {
        var told: [SectionEvent] = []
        let hands: ManualActionRunner = { _ in throw OperatorError("the switch is stuck") }
        let outcome = try await follow(hands) { told.append($0) }
        #expect(
            outcome.message
                == "CLUSTER_RECOVERY.md:3: `bring-back` could not be done: the switch is stuck")
        #expect(
            outcome.steps.map(\.reason) == ["`bring-back` could not be done: the switch is stuck"])
        #expect(outcome.steps.map(\.failedLine) == [3])
        #expect(told.last == outcome.steps.last.map { SectionEvent.stepFinished($0) })
    }

    @Test func withoutAnybodyToRunItTheItemIsUnplayed() async throws {
        #expect(try await follow(nil).end == .unplayed(line: 3, item: "[HUMAN] Switch it on."))
    }
}
