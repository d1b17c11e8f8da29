import StrictYAML
import Testing

@testable import Runbooks

/// What stands beside the text, in the manifest or in a comment.
@Suite struct SettingsTests {
    static let options = """
        ### Option A: restart

        ```sh
        restart
        ```

        ### Option B: only if A failed

        ```sh
        ssh pi1 reboot
        ```

        > **DO NOT RUN** this:
        >
        > ```sh
        > destroy
        > ```
        """

    @Test func eachCaseTakesItsAlternativeUnderOneDigest() throws {
        let wild = try Wild(
            Self.options,
            "steps: [{heading: Option A, cases: soft}, {heading: Option B, cases: [hard]}, {block: destroy, run: never}]"
        )
        #expect(try wild.typed(case: "soft") == ["restart"] && wild.typed(case: "hard") == ["ssh pi1 reboot"])
        #expect(try Set(["soft", "hard", nil].map { try wild.section(case: $0).sha256 }).count == 1)
        #expect(try wild.isDrillable())
        #expect(throws: RunbookError.self) { try wild.section(case: nil).runnableSteps() }
    }

    @Test func aCommentSaysTheSame() throws {
        let wild = try Wild(
            Self.options.replacing("### Option A", with: "<!-- drillctl: cases: soft -->\n### Option A")
                .replacing("A failed", with: "A failed <!-- drillctl: cases: hard -->")
                .replacing("> ```sh", with: "> <!-- drillctl: run: never -->\n> ```sh"))
        #expect(try wild.typed(case: "soft") == ["restart"] && wild.typed(case: "hard") == ["ssh pi1 reboot"])
        #expect(wild.runbook.sections.last?.title == "Option B: only if A failed")
    }

    @Test func aCaseThatTheMapLacksIsNamed() throws {
        let wild = try Wild(sh: "date", "steps: [{block: date, cases: [soft, hart]}]")
        #expect(
            try wild.messages(.setting) == [
                "`cases` names \"hart\", which the map does not have; it has hard; soft"
            ])
    }

    @Test func oneCommandIsLeftOutWithAllItsLines() throws {
        let wild = try Wild(sh: "date\nnano \\\n  <file>\nid", "steps: [{command: nano, run: never}]")
        #expect(try wild.typed() == ["date", "id"] && wild.isDrillable())
    }

    @Test func headingsInARowAreOneSection() throws {
        let text = "# A\n\n```sh\nssh pi1\na\n```\n\n# B\n\n```sh\nb\n```\n\n# 3. C\n\n```sh\nc\n```"
        for (text, settings) in [
            (text, "sections: {VaultSeal: [A, C]}"), (text, "sections: {Vault is sealed: [A, 3. C]}"),
            (text.replacing(/# (A|3)/) { "<!-- drillctl: plays: VaultSeal -->\n\($0.0)" }, ""),
        ] {
            let wild = try Wild(text, settings + "\nreading: wide", isWhole: true)
            #expect(try wild.typed() == ["pi1: a", "pi1: c"])
            #expect(try wild.section().title == "Vault is sealed")
            #expect(
                wild.runbook.sections(titled: "Vault is sealed", drill: "VaultSeal").map(\.title) == [
                    "A", "3. C",
                ])
        }
    }

    @Test(arguments: [
        ("<pod-name>", "pod-name"), ("<POD>", "POD"), ("<POD>", "<POD>"), ("{{ node }}", "node"),
        ("{{node}}", "node"),
        ("YOUR_TOKEN", "YOUR_TOKEN"), ("pi<N>.home", "pi<N>.home"),
        ("<the app's token>", "<the app's token>"),
        ("YYYYMMDD", "YYYYMMDD"), ("my-app", "`my-app`"),
    ])
    func aPlaceholderOfAnyStyleGetsItsValue(_ written: String, _ key: String) throws {
        let wild = try Wild(sh: "kubectl get node a-\(written).b", "values: {\"\(key)\": v}")
        #expect(try wild.section().runnableSteps().map(\.block?.script) == ["kubectl get node a-v.b\n"])
        #expect(try wild.isDrillable())
    }

    @Test func aVariablesNameIsNotReplaced() throws {
        let script = "YOUR_TOKEN=a; echo $YOUR_TOKEN ${YOUR_TOKEN} $A_YOUR_TOKEN"
        #expect(try Wild(sh: script, "values: {YOUR_TOKEN: v}").typed() == [script])
    }

    @Test func whatOnlyLooksLikeAPlaceholderIsGivenItself() throws {
        let wild = try Wild(sh: "kubectl get pods | grep -v '<none>'", "values: {<none>: <none>}")
        #expect(try wild.section().runnableSteps().count == 1 && wild.isDrillable())
    }

    @Test func hostsAreReplacedAsWholeNames() throws {
        let wild = try Wild(
            sh: "curl https://10.0.0.1:8200 10.0.0.12 110.0.0.1\nssh admin@nas.home\nid",
            "{reading: wide, hosts: {10.0.0.1: pi1, admin@nas.home: pi2}}")
        #expect(try wild.typed() == ["curl https://pi1:8200 10.0.0.12 110.0.0.1", "pi2: id"])
    }

    @Test func aLoginOutlastsTheRuleThatAllowedIt() throws {
        let text = "```sh\nssh pi1\n```\n\n```sh\nid\n```\n\n```sh\ndate\n```"
        let wild = try Wild(text, "steps: [{block: ssh, run: always}, {block: date, on: operator}]")
        #expect(try wild.typed() == ["pi1: id", "date"])
    }

    @Test func proseBecomesAStep() throws {
        let wild = try Wild(
            "1. Restart `vault`: `ssh pi1 restart`\n2. Ring the share holders.",
            "steps: [{prose: 'Restart `vault`', run: always}, {prose: Ring, manual: {minutes: 7}}]")
        #expect(try wild.section().steps.map(\.block?.script) == ["ssh pi1 restart\n", nil])
        #expect(try wild.section().steps.map(\.manual?.minutes) == [nil, 7])
        #expect(try wild.checked().flatMap(\.findings).isEmpty)
    }

    @Test func theDigestHasWhatBearsOnTheSectionAndNoMore() throws {
        func digest(_ settings: String) throws -> String {
            try Wild("```sh\nssh nas <a>\n```\n\n## Other\n\n```sh\nssh db <b>\n```", settings).section()
                .sha256
        }
        let bearing = [
            "", "reading: wide", "shell: as typed", "watch: 5s", "files: [a]", "values: {a: x}",
            "values: {a: y}",
            "values: {a: {secret: x}}", "values: {a: {run: x}}", "values: {$A: x}", "hosts: {nas: pi1}",
            "hosts: {nas: pi2}",
            "steps: [{block: nas, run: never}]", "steps: [{block: nas, on: pi1}]",
            "steps: [{command: nas, cases: a}]",
            "steps: [{block: nas, manual: {minutes: 1}}]", "steps: [{block: nas, manual: {minutes: 2}}]",
            "sections: {VaultSeal: [Vault is sealed, Other]}",
            "sections: {VaultSeal: [Other, Vault is sealed]}",
        ]
        #expect(try Set(bearing.map(digest)).count == bearing.count)
        #expect(
            try digest("{values: {b: x}, hosts: {db: pi1}, steps: [{block: db, run: never}]}") == digest(""))
    }

    @Test(arguments: [
        (
            "reading: broad",
            "profile.yml:1: reading: unknown reading `broad`; expected one of: standard, wide"
        ),
        ("\nvalue: {}", "profile.yml:2: unknown key `value`; did you mean `values`?"),
        ("files: [../a]", "`../a` is not a file or folder inside the runbook's folder"),
        ("hosts: {a: 'b; c'}", "`b; c` is not a host's name or address"),
        ("steps: [{block: date}]", "say what to do with it"),
        ("steps:\n- {block: gone, run: never}", "profile.yml:2: R.md has no block with \"gone\""),
        ("steps: [{block: date, run: never}]", "at lines 3, 7; quote more of it, or add `under` or `nth`"),
        ("steps: [{block: date, nth: 3, run: never}]", "lower `nth`"),
        ("sections: {VaultSeal: Vault is seald}", "the nearest is \"Vault is sealed\" at line 1"),
    ])
    func aMistakeHasItsLine(_ settings: String, _ message: String) {
        let error = #expect(throws: (any Error).self) {
            try Wild("```sh\ndate\n```\n\n```sh\ndate\n```", settings)
        }
        #expect(error.map { "\($0)" }?.contains(message) == true, "\(String(describing: error))")
    }

    @Test func aMistakeInACommentStopsWhatItWasMeantFor() throws {
        let wild = try Wild(
            "<!-- drillctl: run: nevr -->\n## Vault is sealed\n\n```sh\ndestroy\n```", isWhole: true)
        #expect(try wild.section().problems.first?.message.hasSuffix("did you mean `never`?") == true)
    }
}
