import DrillKit
import Runbooks
import Testing

/// What a `schema: 1` profile ran in the release d273c50 still runs, under the same digest.
@Suite struct ReleasedRunbookTests {
    /// That release had no finding here, and today's check has one of each newer kind.
    private static let text = """
        Free the disk on pi2. Ne lancez jamais ceci sans sauvegarde.

        ```console
        $ ls /srv/{day} /path/to/old
        ```

        For workers:

        ```bash
        ssh admin@nas.home
        docker restart <app>
        exit
        ```

        For the control plane:

        ```bash
        for ip in 10.9.8.7; do echo "$ip <clé>"; done
        nano /etc/hosts
        ```

        Never run the command above twice.
        """
    private static let settings =
        "reading: wide, shell: as typed, values: {app: shop, old: a}, hosts: {nas.home: db, gone.home: web}, "
        + "steps: [{command: nano, run: never}]"

    @Test func newerFindingsAreNotesAndChangeNeitherStepsNorDigest() async throws {
        let project = try await RunbookProject(schema: 1, Self.text, settings: Self.settings)
        let plan = try await project.plan()
        // Digest and steps are those of that release's program.
        #expect(plan.section.sha256 == "383cea16aa62d4b615a9869649107eadd505a02434c2f0cf50a7556efc626a2b")
        let steps = try plan.section.boundSteps(with: [:])
        #expect(steps.map(\.host) == [nil, "db", nil])
        #expect(
            steps.map(\.block?.script) == [
                "ls /srv/{day} /path/to/old\n", "docker restart shop\n",
                "for ip in 10.9.8.7; do echo \"$ip <clé>\"; done\n# not run: nano /etc/hosts\n",
            ])
        for words in [
            "seems to name a machine", "warns against", "an alternative", "{day}", "<clé>", "10.9.8.7",
            "gone.home",
        ] {
            #expect(plan.notes.contains { $0.contains(words) }, "\(words)")
        }
        let strict = try await RunbookProject(schema: 2, Self.text, settings: Self.settings)
        await #expect(throws: RunbookError.self) { try await strict.plan() }
    }
}
