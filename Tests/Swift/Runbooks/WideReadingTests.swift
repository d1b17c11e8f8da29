import Basics
import Testing

@testable import Runbooks

/// What a person would type is a step under the wide reading, and is named under the standard one.
@Suite struct WideReadingTests {
    @Test(arguments: [
        "```\nssh pi1 date\n```", "```console\n$ ssh pi1 date\n```",
        "```shell-session\n$ ssh pi1 date\nMon\n```",
        "```zsh\nssh pi1 date\n```", "```{.bash}\nssh pi1 date\n```", "``` { .sh .copy }\nssh pi1 date\n```",
        "```sh{name=clock}\nssh pi1 date\n```", "~~~text\nssh pi1 date\n~~~", "Ask:\n\n    ssh pi1 date",
        "Ask:\n\n\tssh pi1 date", "!!! note \"Clock\"\n\n    ```sh\n    ssh pi1 date\n    ```",
        "???+ tip\n    ```bash\n    ssh pi1 date\n    ```",
        "=== \"Pi\"\n\n    ```bash\n    ssh pi1 date\n    ```",
        "1. Ask.\n\n    !!! warning\n\n        === \"Pi\"\n\n            ```sh\n            ssh pi1 date\n            ```",
        "<details>\n<summary>Clock</summary>\n```sh\nssh pi1 date\n```\n</details>",
        "<Tabs>\n  <TabItem value=\"pi\">\n    ```sh\n    ssh pi1 date\n    ```\n  </TabItem>\n</Tabs>",
    ])
    func aBlockInAnyDialectRunsOrIsNamed(_ block: String) throws {
        let text = "```sh\nuptime\n```\n\n" + block
        let wide = try Wild(text, Wild.wide)
        #expect(try wide.typed() == ["uptime", "ssh pi1 date"])
        #expect(try wide.isDrillable())
        #expect(try wide.text.lines[wide.section().steps[1].position - 1].hasSuffix("ssh pi1 date"))

        let standard = try Wild(text)
        #expect(try standard.typed() == ["uptime"])
        #expect(try standard.messages(.notRun).count { $0.contains("ssh pi1 date") } == 1)
        #expect(try !standard.isDrillable())
        #expect(try standard.section().sha256 == standard.text.utf8.sha256)
    }

    @Test(arguments: [
        "It prints something like:\n\n```\nMon Mar  2 10:00:00 UTC 2026\n```",
        "```\nNAME    READY\nvault   0/1\n```",
        "```text\nvault    Active   3d\n```", "You should see:\n\n    active", "```yaml\nssh: true\n```",
        "```\npod/vault-0 deleted\n```",
    ])
    func outputIsNeverAStep(_ block: String) throws {
        let wild = try Wild("```sh\nuptime\n```\n\n" + block, Wild.wide)
        #expect(try wild.typed() == ["uptime"])
        #expect(try wild.named(.notRun).count == 1 && wild.isDrillable())
    }

    @Test(arguments: [
        "```\nfrobnicate --all\n```", "```\nvault status\nSealed true\n```",
        "The output:\n\n```\nvault is sealed\n```",
        "```\nPORT=8200\n```", "```\n# systemctl restart vault\n```",
    ])
    func theAuthorDecidesWhatIsUnclear(_ block: String) throws {
        let open = try Wild(block, Wild.wide)
        #expect(try open.named(.undecided).count == 1 && open.typed().isEmpty)
        #expect(throws: RunbookError.self) { try open.section().runnableSteps() }
        let chosen = try Wild(
            block.replacing("```\n", with: "<!-- drillctl: run: always -->\n```\n", maxReplacements: 1))
        #expect(try chosen.named(.undecided).isEmpty && !chosen.typed().isEmpty)
    }

    @Test(arguments: [
        "$ ", "  $ ", "% ", "❯ ", "me@laptop:~$ ", "[me@desktop lab]$ ", "(venv) $ ", "me@MacBook ~ % ",
    ])
    func promptsAndPastedOutputAreLeftOut(_ prompt: String) throws {
        let script =
            "\(prompt)ssh pi1 systemctl restart vault\n\(prompt)ssh pi1 systemctl is-active vault\nit's active"
        #expect(
            try Wild(sh: script, Wild.wide).typed() == [
                "ssh pi1 systemctl restart vault", "ssh pi1 systemctl is-active vault",
            ])
        let standard = try Wild(sh: script)
        #expect(try standard.named(.prompt).count == 1 && !standard.isDrillable())
    }

    @Test func aCommandGoesOnAfterItsPrompt() throws {
        let script = """
            $ kubectl get pods \\
                -n tools |
                sort
            NAME
            $ cat <<EOF >a
            one
            EOF
            $ for n in 1 2; do
            > echo $n
            > done
            1
            """
        #expect(
            try Wild(sh: script, Wild.wide).typed() == [
                "kubectl get pods \\", "    -n tools |", "    sort", "cat <<EOF >a", "one", "EOF",
                "for n in 1 2; do",
                "echo $n", "done",
            ])
    }

    @Test func aDollarInAHereDocumentIsNoPrompt() throws {
        #expect(try Wild(sh: "cat <<'EOF'\n$ ls\nEOF", Wild.wide).typed() == ["cat <<'EOF'", "$ ls", "EOF"])
    }

    @Test(arguments: [
        ("ssh pi1\nsudo systemctl restart vault\nexit\ndate", ["pi1: sudo systemctl restart vault", "date"]),
        ("ssh -i key -p 22 pi@pi2  # the second\nid\nlogout", ["pi2: id"]),
        ("ssh pi1\nsudo -i\nid\nexit\nw\nexit\ndate", ["root@pi1: id", "pi1: w", "date"]),
        ("ssh pi1\nsudo su - postgres\nid", ["postgres@pi1: id"]),
        ("ssh -t pi1 sudo -iu postgres\nid", ["postgres@pi1: id"]),
        ("ssh pi1\nid\n```\n\n### Next\n\n```sh\nw\nssh pi2\ndate", ["pi1: id", "pi1: w", "pi2: date"]),
        ("ssh pi1\nsudo reboot\nexit\ndate", ["pi1: sudo reboot", "date"]),
        (
            "$ ssh pi1\nLinux pi1\npi@pi1:~$ sudo -i\nroot@pi1:~# id\nuid=0\nme@laptop:~$ date",
            ["root@pi1: id", "date"]
        ),
        ("pi@pi1:~$ id\nroot@pi2:/# id\n$ date", ["pi1: id", "root@pi2: id", "date"]),
        ("me@tux:~$ date\nme@tux:~$ ssh pi1\npi@raspberrypi:~ $ id", ["date", "pi1: id"]),
        ("$ ssh pi1\n$ sudo -i\n# systemctl restart vault", ["root@pi1: systemctl restart vault"]),
        ("ssh pi1 <<EOF\nid\nEOF\necho id | ssh pi1", ["ssh pi1 <<EOF", "id", "EOF", "echo id | ssh pi1"]),
    ])
    func linesAfterALoginAreTypedThere(_ script: String, _ typed: [String]) throws {
        let wild = try Wild(sh: script, Wild.wide)
        #expect(try wild.typed() == typed)
        #expect(try wild.isDrillable())
    }

    @Test(arguments: [
        ("sudo -i\nmkfs.ext4 /dev/sda1", Wild.wide), ("true && ssh pi1\nmkfs.ext4 /dev/sda1", Wild.wide),
        ("kubectl exec vault-0 -- sh\nrm -rf /vault", Wild.wide),
        ("true && psql -h pi2 shop\nDROP TABLE a;", Wild.wide),
    ])
    func nothingRunsInTheWrongPlace(_ script: String, _ settings: String) throws {
        let error = #expect(throws: RunbookError.self) {
            try Wild(sh: script, settings).section().runnableSteps()
        }
        #expect(error?.problems.map(\.line) == [4])
    }

    @Test(arguments: ["ssh pi1\nmkfs.ext4 /dev/sda1\nexit", "ssh -t pi@pi1 bash\nmkfs.ext4 /dev/sda1"])
    func theStandardReadingNamesALogin(_ script: String) throws {
        let wild = try Wild(sh: script)
        #expect(try wild.checked().flatMap(\.findings).map(\.kind) == [.login])
        #expect(try wild.named(.login) == [script.lines[0]] && !wild.isDrillable())
    }

    @Test(arguments: [
        "On the master node:\n\n```sh\nid\n```", "```sh\nssh pi1\nid\n# From your laptop\nid\n```",
    ])
    func wordsAboutAnotherPlaceAreAskedAbout(_ text: String) throws {
        #expect(try !Wild(text, Wild.wide).isDrillable())
    }

    @Test(arguments: ["# systemctl restart vault", "#\n# sudo systemctl restart vault\n# then wait"])
    func aBlockOfCommentsDoesNothing(_ script: String) throws {
        for settings in ["", Wild.wide] {
            #expect(try Wild(sh: script, settings).named(.doesNothing).count == 1)
            #expect(try !Wild(sh: script, settings).isDrillable())
        }
        let placed = try Wild(sh: script, "steps: [{block: restart vault, on: pi1}]")
        #expect(
            try placed.typed().map { $0.replacing("sudo ", with: "") } == [
                "root@pi1: systemctl restart vault"
            ])
    }

    @Test(arguments: [
        "---\ntitle: Home\n---\n\n## 1. 🔒 Vault is Sealed {#sealed}",
        "+++\ntitle = 'Home'\n+++\n## **Vault is sealed!**",
        "\u{FEFF}---\r\nid: a\r\n# b\r\n---\r\n### Step 2: vault is sealed",
    ])
    func aDecoratedTitleIsMatchedOrNamed(_ top: String) throws {
        let text = top + "\n\n```sh\ndate\n```"
        let wide = try Wild(text, Wild.wide, isWhole: true)
        #expect(try wide.runbook.sections.count == 1 && wide.typed() == ["date"] && wide.isDrillable())
        let standard = try Wild(text, isWhole: true)
        #expect(
            try standard.checked().count == 1
                && standard.messages(.title).first?.contains("nearly matches") == true)
    }

    @Test func lineEndsAndSpacesOfOtherProgramsChangeNothing() throws {
        let text =
            "\u{FEFF}##\u{A0}Vault is sealed\r\n\r\n```console\r\n$\u{A0}ssh\u{A0}pi1\r\n$ id\r\nuid=0\r\n```\r"
        #expect(try Wild(text, Wild.wide, isWhole: true).typed() == ["pi1: id"])
        #expect(try Wild(sh: "ssh\u{A0}pi1 id").messages(.syntax).first?.contains("no-break space") == true)
    }

    /// Each of these could make a scanner loop, or read past the end.
    @Test func anyTextIsRead() throws {
        let pieces = [
            "\n", "\n", " ", "```", "```sh\n", "$ ", "# ", "ssh pi1", "exit", "sudo -i", "'", "\"", "`", "$(",
            ")", "((",
            "${", "<<", "<", ">", "\\", "&", "|", ";;", "case ", "[[ ", "!!! a\n", "    ", "<details>",
            "</details>", "{{",
            "a=(", "<!-- drillctl: ", "-->", "## a\n", "1. ", "é", "a@b:~$ ", "function ", "**a**",
            "[HUMAN] ", "\t",
        ]
        var state: UInt64 = 1
        for _ in 0..<400 {
            let text = (0..<40).map { _ in
                state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                return pieces[Int(state >> 33) % pieces.count]
            }.joined()
            for wild in [try Wild(text, Wild.wide), try Wild(sh: text, Wild.wide), try Wild(sh: text)] {
                let checked = try wild.checked()
                #expect(
                    checked.flatMap(\.findings).allSatisfy { $0.line <= wild.text.lines.count },
                    "\(text.debugDescription)")
                #expect(!Suggestions.yaml(for: checked, of: wild.runbook).isEmpty)
            }
        }
    }
}
