import Testing

@testable import Runbooks

/// Each kind of mistake is named at its line, and what only resembles it is not.
@Suite struct FindingTests {
    @Test func inlineCommandsAndProseStepsAreNamed() throws {
        let wild = try Wild(
            """
            1. Look.

               ```sh
               date
               ```

            2. Restart it: `ssh pi1 sudo systemctl restart vault`
            3. Share holders unseal it.

            | when | do |
            |---|---|
            | sealed | `$ vault status` |

            ## The switch is dead

            - Plug in the spare one.
            - It is in `/srv` or `the cupboard`.
            """)
        #expect(
            try wild.named(.inlineCommand) == [
                "2. Restart it: `ssh pi1 sudo systemctl restart vault`", "| when | do |",
            ])
        #expect(try wild.named(.proseStep) == ["3. Share holders unseal it.", "- Plug in the spare one."])
        #expect(try wild.checked().map(\.title) == ["Vault is sealed", "The switch is dead"])
    }

    @Test(arguments: ["sudo reboot", "$ vault status", "1. Reboot it.\n\n    sudo reboot"])
    func aCommandWithoutAFenceIsNamed(_ text: String) throws {
        #expect(try Wild(text, Wild.wide).named(.inlineCommand) == [text.lines.last?.trimmed])
    }

    @Test(
        arguments: [
            ("ssh pi1 sudo journalctl -fu vault", .endless), ("watch vault status", .endless),
            ("kubectl -n tools get pods -w | grep vault", .endless),
            ("ssh pi1 docker compose -f a.yml logs -f", .endless),
            ("ping pi1", .endless), ("sudo systemctl stop k3s", .login), ("mkfs.ext4 /dev/sda1", .login),
            ("while true; do date; done", .endless),
            ("kubectl port-forward svc/a 80", .endless),
            ("kubectl port-forward svc/a 80 &", .background), ("ssh -t pi1 sudo nano /etc/a", .needsPerson),
            ("kubectl edit deploy a", .needsPerson),
            ("vault operator unseal -address=https://pi1:8200", .needsPerson),
            ("kubectl exec -it a -- vault login", .needsPerson), ("read -rs key", .needsPerson),
            ("export T=YOUR_TOKEN_HERE", .placeholder), ("cat /tmp/vault-YYYYMMDD.snap", .placeholder),
            ("vault token lookup <token of the app>", .placeholder), ("ssh {{ node }} date", .placeholder),
            ("login your-password", .placeholder), ("vault operator unseal <SHARE_ONE>", .placeholder),
            ("ssh <broken-node> date", .placeholder), ("ssh admin@192.168.50.11 date", .unknownHost),
            ("ssh -p 22 node-b.home.arpa date", .unknownHost),
            ("curl -fsS https://vault.example.org/v1", .unknownHost),
            ("scp a nas:/b", .unknownHost), ("export A=http://10.1.1.1:8200", .unknownHost),
            ("15 3 * * * /usr/local/sbin/snapshot", .syntax), ("@daily snapshot", .syntax),
            ("Sealed: false", .syntax),
            ("ssh pi1 true && exit 0", .syntax), ("exit", .syntax),
            ("./scripts/unseal-all.sh", .missingProgram),
            ("bash unseal.sh", .missingProgram),
        ] as [(String, RunbookFinding.Kind)])
    func aLineIsNamed(_ line: String, _ kind: RunbookFinding.Kind) throws {
        let findings = try Wild(sh: "date\n" + line).checked().flatMap(\.findings)
        #expect(findings.map(\.kind) == [kind])
        #expect(findings.map(\.line) == [5] && findings.allSatisfy { !$0.isNote })
    }

    @Test(arguments: [
        "ssh pi1 sudo timeout 5 journalctl -f", "ping -c1 pi1", "kubectl apply -f a.yml",
        "ssh pi1 docker compose -f a.yml logs",
        "rm -f a",
        "kubectl get pods -owide", "vault operator unseal \"$key\"", "ls | while read -r a; do :; done",
        "psql -XAtqc 'SELECT 1'", "echo 1 | psql", "# put the machine in place of <host>\ndate",
        "sort <in >out",
        "docker -H ssh://pi1 inspect -f '{{.State}}{{end}}' a",
        "psql -c \"SELECT to_char(now(), 'YYYY-MM-DD')\"",
        "curl https://shop.lab.test http://localhost:80", "echo see https://example.org", "(exit 0)",
        "false || exit 1",
        "kubectl exec a -- curl http://vault:8200", "cat <<EOF\nnano\nSealed: true\nEOF",
    ])
    func aLineThatWorksIsNot(_ script: String) throws {
        #expect(try Wild(sh: script).checked().flatMap(\.findings) == [])
    }

    @Test(arguments: [
        ("ssh pi1 sudo flux reconcile", ["flux"]), ("ssh pi2 docker-compose up -d", ["docker-compose"]),
        ("/usr/local/bin/kubectl get nodes", ["/usr/local/bin/kubectl"]),
        ("ssh pi1 kubectl get nodes", ["kubectl"]),
        ("docker -H ssh://pi1 ps", ["docker"]),
        ("a=$(velero get) && A=1 helm list | yq", ["helm", "velero", "yq"]),
        ("ssh pi1 \"ps; sudo -u a bash -c 'k3s check'\"", ["k3s"]),
        ("echo \"$(helm list)\" `flux`", ["flux", "helm"]),
        ("case $a in helm | k3s) flux ;; *) : ;; esac", ["flux"]), ("ssh pi1 \"ps ax | grep -c k3s\"", []),
        ("ssh pi1 getent group docker || true", []), ("mkdir -p helm # flux", []),
        ("for helm in flux k3s; do :; done", []),
        ("up() { :; }\nup", []), ("[[ a == b && helm ]]", []), ("kubectl exec a -- vault status", []),
        ("command -v helm", []), ("/bin/grep a 2>&1", []), ("ssh pi1 docker ps", []),
    ])
    func onlyWhatIsCalledMustBeThere(_ script: String, _ missing: [String]) throws {
        var wild = try Wild(sh: script)
        let both = ["sudo", "grep", "bash", "ps"].map { "/usr/bin/" + $0 }
        wild.profile.operatorPrograms = ProgramSet(
            paths: both + ["/usr/bin/ssh", "/usr/bin/mkdir", "/tools/kubectl"])
        wild.profile.machinePrograms = ProgramSet(paths: both + ["/usr/bin/docker", "/usr/bin/getent"])
        #expect(try wild.messages(.missingProgram).map { String($0.split(separator: "`")[0]) } == missing)
        #expect(wild.profile.gaps.isEmpty)
    }

    @Test func withoutAnImageProgramsAreNotJudged() throws {
        let wild = try Wild(sh: "flux get")
        #expect(try wild.isDrillable())
        #expect(wild.profile.gaps.first?.hasPrefix("programs were not checked") == true)
    }

    @Test(
        arguments: [
            ("### Option B: reboot\n\n```sh\nb\n```", .alternative),
            ("**Method 2**\n\n```sh\nb\n```", .alternative),
            ("Or, by hand:\n\n```sh\nb\n```", .alternative), ("```sh\nb\n# OR\nc\n```", .alternative),
            (
                "=== \"A\"\n\n    ```sh\n    b\n    ```\n\n=== \"B\"\n\n    ```sh\n    c\n    ```",
                .alternative
            ),
            ("> **DO NOT RUN** this:\n>\n> ```sh\n> b\n> ```", .doNotRun),
            ("!!! danger \"Never run this\"\n\n    ```sh\n    b\n    ```", .doNotRun),
            ("```sh {\"excludeFromRunAll\":\"true\"}\nb\n```", .doNotRun),
            ("```sh\n# don't run in prod\nb\n```", .doNotRun),
        ] as [(String, RunbookFinding.Kind)])
    func aChoiceOrAWarningStopsTheWideReading(_ text: String, _ kind: RunbookFinding.Kind) throws {
        let wild = try Wild("```sh\na\n```\n\n" + text, Wild.wide)
        #expect(try wild.named(kind).count == 1)
        #expect(throws: RunbookError.self) { try wild.section().runnableSteps() }
    }

    @Test func theStandardReadingNamesThemAndRunsWhatItAlwaysRan() throws {
        let wild = try Wild(SettingsTests.options)
        #expect(
            try wild.named(.alternative) == ["### Option B: only if A failed"]
                && wild.named(.doNotRun) == ["> ```sh"])
        #expect(try wild.section().runnableSteps().count == 3 && !wild.isDrillable())
    }

    @Test func aMissingSectionNamesTheNearestTitle() throws {
        let wild = try Wild("# Disks\n\n# Unsealing Vault\n\n```sh\na\n```", isWhole: true)
        #expect(
            try wild.messages(.title).last?.contains("the nearest is \"Unsealing Vault\" at line 3") == true)
    }

    @Test func numberedStepsAreCheckedAsOneProcedure() throws {
        let wild = try Wild(
            "# Restore\n\n## Step 1\n\n```sh\nssh pi1\n```\n\n## Step 2\n\n```sh\nid\n```", Wild.wide,
            isWhole: true)
        #expect(try wild.checked().first?.steps.map(\.host) == ["pi1"])
    }

    @Test func theSuggestedSettingsSettleTheFindings() throws {
        let text = """
            ## 1. Vault is Sealed

            ```sh
            ssh nas.home
            nano '/etc/it''s'
            journalctl -f -u <unit>
            exit
            ```

            ```
            frobnicate
            ```

            Never run this:

            ```
            frobnicate
            ```

            Or else:

            ```sh
            date
            ```
            """
        var settings = ""
        // A wider reading brings findings of its own, so it takes two rounds.
        for round in 1...2 {
            let wild = try Wild(text, settings, isWhole: true)
            #expect(try !wild.isDrillable())
            let suggested = Suggestions.yaml(for: try wild.checked(), of: wild.runbook)
                .replacing("MACHINE", with: "pi1").replacing("CASE", with: "hard")
            #expect(round == 2 || suggested.contains("  reading: wide  # R.md:4, login\n"))
            settings =
                round == 1
                ? Wild.wide
                : Wild.wide + "\n"
                    + suggested.lines.dropFirst(2).map { $0.dropFirst(2) }.joined(separator: "\n")
        }
        let settled = try Wild(text, settings, isWhole: true)
        #expect(try settled.isDrillable())
        #expect(try settled.typed(case: "hard") == ["pi1: journalctl -f -u VALUE", "date"])
    }
}
