import Testing

@testable import Runbooks

/// A changed copy of a section keeps the line numbers of what is left, but never the digest.
@Suite struct SectionEditsTests {
    let section: Section

    init() throws {
        section = try Runbook(
            text: """
                # A

                - [AGENT] one
                  ```sh
                  first
                  ```

                ## Nested

                - [HUMAN] two
                - [AGENT] three
                  ```sh
                  second
                  third
                  ```
                """, name: "R.md"
        ).sections[0]
    }

    @Test func aStepIsTakenOutOfNestedSectionsToo() {
        let changed = section.steps.filter { $0.block != nil }.map { section.removing(step: $0) }
        #expect(changed.map { $0.steps.map(\.position) } == [[10, 13], [5, 10]])
        #expect(changed[1].subsections.map { $0.steps.count } == [1])
        #expect(Set(changed.map(\.sha256) + [section.sha256]).count == 3)
    }

    @Test func aReplacedScriptStandsOnTheSameLines() throws {
        let changed = section.replacing(step: section.steps[2], script: "exit 1")
        #expect(changed.steps.map(\.position) == [5, 10, 13])
        #expect(changed.steps[2].block?.script == "exit 1\n")
        #expect(changed.steps[2].item == "[AGENT] three")
        #expect(changed.subsections[0].steps[1].block?.script == "exit 1\n")
        let again = changed.removing(step: section.steps[0]).replacing(step: changed.steps[2], script: "")
        #expect(again.steps.map(\.position) == [10, 13])
        #expect(Set([section, changed, again].map(\.sha256)).count == 3)
    }

    @Test func whatIsNotThereChangesNothing() {
        let other = section.removing(step: section.steps[1])
        #expect(other.removing(step: section.steps[1]) == other)
        #expect(section.replacing(step: section.steps[1], script: "x") == section)
    }

    @Test func anEmptiedSectionDoesNothing() {
        #expect(section.emptied.steps.isEmpty)
        #expect(section.emptied.sha256 != section.sha256)
        #expect(section.emptied.title == section.title)
    }
}
