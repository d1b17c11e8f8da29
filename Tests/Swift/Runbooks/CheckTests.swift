import Testing

@testable import Runbooks

/// What the check tells the author of a runbook, word for word.
@Suite struct CheckTests {
    static let runbook = """
        # Cluster recovery

        Call nobody.

        ## Vault is sealed

        Applications answer 500.

        ### Which nodes

        - [AGENT] Ask each. It exits 2 while sealed.

          ```sh
          vault status -address=https://pi1:8200
          ```

        ### Unseal

        - [HUMAN] Type **three** of the five shares.

          ```sh
          ssh pi1 vault operator unseal
          ```

        ## A node is dead

        - [AGENT] See it in [the router](http://192.168.1.1).

          ```sh
          ping -c 1 <router>
          ping -c 1 192.168.1.203
          ```

        - [HUMAN] Press its power button.
        - [HUMAN] Press its power button.
        - [HUMAN] Look at https://192.168.1.201:8200/ui.
        - [AGENT] Look again.

        ## Storage is corrupt

        ### Repair

        ```sh
        repair <volume>
        ```

        ## Whom to call

        Nobody.

        ## The power is back

        ```sh
        date

        ## Lost

        ```sh
        date
        ```

        """

    static let map =
        MapTests.header
        + "| cluster | Vault is sealed | VaultSeal | a; b | vault | 10 min | 0 writes | | | | |\n"
        + "| cluster | A node is dead | NodeKill | a | recovery | 10 min | 0 writes | | | | |\n"
        + "| cluster | Whom to call | Call | a | recovery | 10 min | 0 writes | | | | |\n"
        + "| cluster | The database is gone | DatabaseDrop | a | postgres | 10 min | 5 s | | | | |\n"

    private var profile: CheckedProfile {
        var profile = CheckedProfile()
        profile.playedItems = ["[HUMAN] Type three of the   five shares."]
        profile.addressCheck = { $0.contains("192.168.1.20") ? "names 192.168.1.20x, which is prod" : nil }
        return profile
    }

    @Test func everySectionAndEveryMistakeHasItsLine() throws {
        let findings = RunbookCheck.findings(
            runbook: try Runbook(text: Self.runbook, name: "CLUSTER_RECOVERY.md"),
            map: try RecoveryMap(text: Self.map, name: "RECOVERY_MAP.md").rows(profile: "cluster"),
            profile: profile)
        #expect(
            RunbookReport.text(findings) == """
                CLUSTER_RECOVERY.md:1  Cluster recovery  no steps (not played: 1 instruction)
                    CLUSTER_RECOVERY.md:3  not played: `Call nobody.` has no command; if a person does it, set `manual`
                CLUSTER_RECOVERY.md:5  Vault is sealed  drillable (VaultSeal, 2 steps)
                    14  operator           vault status -address=https://pi1:8200
                    22  operator, by hand  ssh pi1 vault operator unseal
                CLUSTER_RECOVERY.md:25  A node is dead  not drillable (NodeKill)
                    30  operator  ping -c 1 <router> …
                    34  by hand   [HUMAN] Press its power button.
                    35  by hand   [HUMAN] Press its power button.
                    36  by hand   [HUMAN] Look at https://192.168.1.201:8200/ui.
                    CLUSTER_RECOVERY.md:30  placeholder <router> is not bound to a value; give it one under `values`
                    CLUSTER_RECOVERY.md:31  production: names 192.168.1.20x, which is prod (also line 36)
                    CLUSTER_RECOVERY.md:34  manual-step: human.yml has no entry for "[HUMAN] Press its power button."; add one (also line 35)
                    CLUSTER_RECOVERY.md:36  manual-step: human.yml has no entry for "[HUMAN] Look at https://192.168.1.201:8200/ui."; add one
                    CLUSTER_RECOVERY.md:37  markdown: the [AGENT] item has no shell block with a command, so nothing would be done; give it a ```sh block, or mark it [HUMAN]
                CLUSTER_RECOVERY.md:41  Repair  not drillable
                    44  operator  repair <volume>
                    CLUSTER_RECOVERY.md:41  title: no drill tests this section; give it a row in RECOVERY_MAP.md
                    CLUSTER_RECOVERY.md:44  placeholder <volume> is not bound to a value; give it one under `values`
                CLUSTER_RECOVERY.md:47  Whom to call  not drillable (Call)
                    CLUSTER_RECOVERY.md:47  does-nothing: there is no step to follow; give it a shell block or an item
                CLUSTER_RECOVERY.md:51  The power is back  not drillable (not played: 1 instruction)
                    54  operator  date …
                    CLUSTER_RECOVERY.md:56  not played: the comment `## Lost` has no command; if a person does it, set `manual`
                    CLUSTER_RECOVERY.md:51  title: no drill tests this section; give it a row in RECOVERY_MAP.md
                    CLUSTER_RECOVERY.md:53  markdown: the block opened by ```sh is not closed before another opens at line 58; close it with ```, or use a longer fence
                RECOVERY_MAP.md:6  title: CLUSTER_RECOVERY.md has no section "The database is gone"; make the two titles match, or name the heading under `sections`
                7 sections, 1 drillable

                """)
    }

    /// The shell joins the lines, and the command reaches the address.
    @Test func anAddressOverTwoLinesIsFound() throws {
        let runbook = try Runbook(
            text: "# A\n\n```sh\nping -c 1 \\\n  192.168.1.\\\n203\n```\n", name: "R.md")
        let findings = RunbookCheck.findings(
            runbook: runbook, map: [], profile: profile)
        #expect(findings[0].reasons.map(\.line) == [1, 4])
    }

    @Test func aRunbookWithoutSectionsIsNotClean() throws {
        let runbook = try Runbook(text: "text\n", name: "R.md")
        let findings = RunbookCheck.findings(
            runbook: runbook, map: [], profile: profile)
        #expect(findings.map(\.isDrillable) == [false])
        #expect(findings[0].reasons.map(\.line) == [1])
    }

    @Test func twoSectionsOfOneTitleCannotBeDrilled() throws {
        let runbook = try Runbook(text: "# A\n\n```sh\na\n```\n\n# A\n\n```sh\nb\n```\n", name: "R.md")
        let row = Self.map.replacing("Vault is sealed", with: "A")
        let findings = RunbookCheck.findings(
            runbook: runbook, map: [try RecoveryMap(text: row, name: "M.md").rows[0]], profile: profile)
        #expect(
            findings.flatMap(\.reasons).map(\.description) == [
                "R.md:1: line 7 has the same title, so no drill can tell them apart; rename one",
                "R.md:7: line 1 has the same title, so no drill can tell them apart; rename one",
            ])
    }
}
