import Testing

@testable import Operator

/// The human's table is read strictly, and every mistake in it is reported with its line.
@Suite struct HumanTableTests {
    static let table = """
        # Who plays what.
        - item: "[HUMAN] Unseal every
            sealed node with the shares."
          minutes: 2
          answers:
            - prompt: "Unseal Key (will be hidden):"
              type: [share-1, share-2, share-3]
        - item: "[HUMAN] Fetch the envelope."
          minutes: 0.5
        """

    @Test func entriesAreRead() throws {
        let table = try HumanTable(yaml: Self.table, name: "human.yml")
        #expect(
            table.entries.map(\.item) == [
                "[HUMAN] Unseal every sealed node with the shares.", "[HUMAN] Fetch the envelope.",
            ])
        #expect(table.entries.map(\.minutes) == [2, 0.5])
        #expect(table.entries[0].prompts.map(\.text) == ["Unseal Key (will be hidden):"])
        #expect(table.entries[0].prompts[0].secretNames == ["share-1", "share-2", "share-3"])
        #expect(table.entry(for: "[HUMAN]  Fetch\nthe envelope.") == table.entries[1])
        #expect(table.entry(for: "[HUMAN] Fetch the envelope") == nil)
        #expect(try HumanTable(yaml: "# nothing\n", name: "human.yml").entries.isEmpty)
    }

    @Test func aManualActionIsRead() throws {
        let table = try HumanTable(
            yaml: "- item: '[HUMAN] Switch it on.'\n  minutes: 4\n  does: bring-back", name: "human.yml")
        #expect(table.entries.map(\.action) == [.bringBack])
    }

    @Test(arguments: [
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  does: reboot",
            "3: does: unknown action `reboot`; expected one of: bring-back, fetch-disk, power-cycle, replace, "
                + "take-disk-back, tell-box"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  dos: replace",
            "3: unknown key `dos`; did you mean `does`?"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n- item: '[HUMAN]   a'\n  minutes: 1",
            "3: this item is already on line 1; remove one"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - type: [x]",
            "4: answers: the key `prompt` is missing"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - prompt: ''\n    type: [x]",
            "4: answers.prompt: expected text that is not empty"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - prompt: p",
            "4: answers: `type` is missing: the names of the secrets that are typed, as a list"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - prompt: p\n    type: x",
            "5: answers.type: expected a list, found `x`"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - prompt: p\n    type: []",
            "5: answers.type: name at least one secret"
        ),
        (
            "- item: '[HUMAN] a'\n  minutes: 1\n  answers:\n  - {prompt: p, type: [x]}\n  - {prompt: 'p ', type: [x]}",
            "5: answers: this prompt is already on line 4; remove one"
        ),
        (
            "- item: '[HUMAN] a'",
            "1: `minutes` is missing: give the time that a person needs, which counts as recovery time"
        ),
        ("- item: '[HUMAN] a'\n  minutes: soon", "2: minutes: expected a number, found `soon`"),
        ("- item: '[HUMAN] a'\n  minutes: -1", "2: minutes: expected 0 or more"),
        ("- item: '[AGENT] a'\n  minutes: 1", "1: item: it must begin with [HUMAN], as in the runbook"),
        ("- minutes: 1", "1: the key `item` is missing"),
        ("item: a", "1: expected a list, found keys with values"),
        ("- just text", "1: expected keys with values, found `just text`"),
    ])
    func mistakesAreSaidWithTheirLine(yaml: String, message: String) {
        let error = #expect(throws: OperatorError.self) { try HumanTable(yaml: yaml, name: "human.yml") }
        #expect(error?.description == "human.yml:" + message)
    }

    @Test func whatIsNotYamlIsRefused() {
        let error = #expect(throws: OperatorError.self) { try HumanTable(yaml: "- a: [", name: "human.yml") }
        #expect(error?.description.hasPrefix("human.yml:2: this is not valid YAML: ") == true)
    }

    @Test func secretsMustBeInTheSafe() throws {
        let table = try HumanTable(yaml: Self.table, name: "human.yml")
        let error = #expect(throws: OperatorError.self) {
            try SimulatedHuman(table: table, secrets: ["share-1": "s3cret", "share-3": "t"])
        }
        #expect(
            error?.description == "human.yml:6: the secret store has no `share-2`; it has share-1, share-3")
        let lines = #expect(throws: OperatorError.self) {
            try SimulatedHuman(table: table, secrets: ["share-1": "a\nb", "share-2": "", "share-3": "t"])
        }
        #expect(lines?.description == "human.yml:6: `share-1` in the secret store is not one plain line")
    }
}
