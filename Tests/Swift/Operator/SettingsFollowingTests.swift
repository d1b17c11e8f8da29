import Boundary
import Foundation
import Runbooks
import StrictYAML
import Testing

@testable import Operator

/// Follows a runbook with settings in a real bash, with scripts in the place of `ssh`, `sudo` and `kubectl`.
@Suite struct SettingsFollowingTests {
    static let wide = "reading: wide"
    static let asTyped = "{reading: wide, shell: as typed}"
    static let secret = "c2hh+cmU/x="

    /// A machine is a folder, and knows nothing of the caller's variables.
    static let programs = [
        "ssh": """
        echo "$*" >>"$HOME/arguments"
        machine=${1#*@}; shift
        while [[ $1 == -* ]]; do [[ $1 == -o ]] && shift; shift; done
        [[ $machine == pi? ]] || { echo "no route to $machine" >&2; exit 255; }
        mkdir -p "$HOME/$machine" && cd "$HOME/$machine"
        echo false >.bash_logout  # fails, as Debian's does without a console
        exec env -i PATH="$PATH" HOME="$PWD" TMPDIR="$PWD" WHO="pi@$machine" sh -c "$*"
        """,
        "sudo": """
        while [[ $1 != -- ]]; do [[ $1 == -u ]] && WHO=$2@${WHO#*@}; shift; done
        exec "${@:2}"
        """,
        "psql": "echo \"psql $*\"; grep .",
        "kubectl": """
        case $* in
        *-w*) echo vault-0; exec sleep 600 ;;
        "exec -i a -- "* | debug*) WHO=container exec sh ;;
        exec*) [[ -t 0 && -t 1 ]] && echo "on a terminal" ;;
        port-forward*) echo $$ >forward.pid; exec python3 -m http.server -b 127.0.0.1 "${3%:*}" ;;
        esac
        """,
    ]

    private func follow(
        _ markdown: String, _ settings: String, files: [String: String] = [:],
        processes: Following.Processes = .own, after: (String) throws -> Void = { _ in }
    ) async throws -> SectionOutcome {
        try await Following.inFolder { folder in
            let scripts = Self.programs.map { ("bin/\($0)", $1) } + files.map { ("doc/\($0)", $1) }
            for (path, text) in scripts.map({ ($0, "#!/bin/bash\n\($1)\n") }) + [
                ("doc/R.md", markdown), ("home/.keep", ""),
            ] {
                let file = URL(filePath: "\(folder)/\(path)")
                try FileManager.default.createDirectory(
                    at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
                #expect(
                    FileManager.default.createFile(
                        atPath: file.path, contents: Data(text.utf8), attributes: [.posixPermissions: 0o755]))
            }
            let runbook = try Runbook(
                contentsOf: folder + "/doc/R.md",
                settings: RunbookSettings(YAMLNode(parsing: settings, file: "profile.yml")))
            var launch = Following(
                processes: processes,
                environment: ["PATH": "\(folder)/bin:/usr/bin:/bin", "HOME": folder + "/home"]
            )
            .launch(folder: folder)
            launch.command = ["/usr/bin/env", "-C", folder + "/home"] + launch.command
            let section = try runbook.section(titled: "Recovery", drill: "Drill", case: "case")
            let human = try SimulatedHuman(
                table: .empty, secrets: ["share": Self.secret, "phrase": "two words"])
            let outcome = try await OperatorShell.with(launch) { shell in
                await SectionFollower.follow(
                    section, in: shell, human: human, stepDeadline: .seconds(120))
            }
            try after(folder + "/home")
            return outcome
        }
    }

    private func blocks(_ scripts: String...) -> String {
        "# Recovery\n\n" + scripts.map { "```sh\n\($0)\n```\n" }.joined(separator: "\n")
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func asTypedShowsStatusesAndGoesOn(_ login: String) async throws {
        let text = blocks(
            "\(login)echo Running | grep -v Running\necho \"on$UNSET\"\n(exit 3)", "false | echo end")
        let outcome = try await follow(text, Self.asTyped)
        #expect(outcome.end == .followed)
        #expect(outcome.steps.map(\.exit) == [3, 0] && outcome.steps.map(\.stdout) == ["on\n", "end\n"])
        let grep = try line(of: "grep", in: text)
        #expect(
            outcome.steps.map(\.stderr) == [
                "[R.md:\(grep): exit status 1]\n[R.md:\(grep + 2): exit status 3]\n", "",
            ])
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func strictStopsAtTheLine(_ login: String) async throws {
        let text = blocks("\(login)date\necho gone >&2; echo Running | grep -v Running\necho on", "echo end")
        let outcome = try await follow(text, Self.wide)
        let reason = (login.isEmpty ? "" : "on pi1: ") + "exit status 1; its last output: `gone`"
        #expect(outcome.end == .failed(line: try line(of: "grep", in: text), reason: reason))
        #expect(outcome.steps.count == 1 && !outcome.steps[0].stdout.contains("on\n"))
    }

    @Test(
        arguments: ["", "ssh pi1\n"],
        ["cd /opt/bakup && ./verify.sh", "[ -d / ] && cd /opt/bakup && ./verify.sh", "! ls -d / # bakup"])
    func aLastLineThatFailsFailsTheStep(_ login: String, _ last: String) async throws {
        let text = blocks("\(login)date\n\(last)\n# the end", "echo never")
        let outcome = try await follow(text, Self.wide)
        #expect(outcome.steps.map(\.failedLine) == [try line(of: "bakup", in: text)])
        #expect(outcome.steps.map(\.exit) == [1] && outcome.steps.map(\.succeeded) == [false])
    }

    @Test(
        arguments: ["", "ssh pi1\n"],
        ["[ -e x ] && y", "cd / && test -e x && y", "echo a | grep -q b && y", "mkdir a && cd $_"])
    func aQuestionThatIsAnsweredNoIsHarmless(_ login: String, _ last: String) async throws {
        let outcome = try await follow(blocks("\(login)\(last)\n[[ -e x ]] && y"), Self.wide)
        #expect(outcome.end == .followed && outcome.steps.map(\.stderr) == [""])
        #expect(outcome.steps.map(\.succeeded) == [true])
    }

    @Test(arguments: ["", "ssh pi1\n"], [wide, asTyped])
    func aFailureThatBashLetsPassIsNamed(_ login: String, _ settings: String) async throws {
        let text = blocks("\(login)cd /opt/bakup && ./verify.sh\nuntil [ -e a ]; do\n  touch a\ndone")
        let outcome = try await follow(text, settings)
        let failed = FailedCommand(
            line: try line(of: "bakup", in: text), command: "cd /opt/bakup && ./verify.sh", status: 1)
        #expect(outcome.end == .followed && outcome.steps.map(\.failedCommands) == [[failed]])
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func asTypedTellsWhatFailedAndWhetherAnythingSucceeded(_ login: String) async throws {
        let text = blocks("\(login)ls /none", "date | grep none\ncd /none && date", "false\ndate\nfalse")
        let outcome = try await follow(text, Self.asTyped)
        #expect(outcome.steps.map(\.succeeded) == [false, false, true])
        #expect(
            outcome.steps.map { $0.failedCommands.map { "\($0.status) \($0.command)" } } == [
                ["2 ls /none"], ["1 date | grep none", "1 cd /none && date"], ["1 false", "1 false"],
            ])
    }

    @Test(arguments: [("exit 0", 0), ("exit 3", 3), ("exit", 0)])
    func aStepThatLeavesEarlyOnAMachineHasItsOwnStatus(_ command: String, _ status: Int32) async throws {
        let outcome = try await follow(
            blocks("ssh pi1\nif [ -d / ]; then \(command); fi\necho on"), Self.wide)
        #expect(outcome.steps.map(\.exit) == [status] && outcome.steps.map(\.stdout) == [""])
    }

    @Test func anAnnouncedStatusIsExpectedOnAMachineToo() async throws {
        let outcome = try await follow(
            runbook("ssh pi1\n(exit 2)\necho on\n(exit 2)", item: "It exits 2."), Self.wide)
        #expect(outcome.end == .followed && outcome.steps.map(\.stdout) == ["on\n"])
    }

    @Test(arguments: [wide, asTyped])
    func aLoginKeepsItsStateUntilExit(_ settings: String) async throws {
        let text = blocks(
            "a=laptop\nssh pi@pi1\na=\"it's pi\"; f() { echo \"$WHO $a ${PWD##*/}\"; }\nmkdir sub; cd sub",
            "f\nsudo -i\necho \"$WHO ${a-none}\"\nexit\nf\nexit\necho \"${WHO-operator} $a\"")
        let outcome = try await follow(text, settings)
        #expect(outcome.end == .followed)
        #expect(
            outcome.steps.map(\.stdout).joined()
                == "pi@pi1 it's pi sub\nroot@pi1 none\npi@pi1 it's pi sub\noperator laptop\n")
        #expect(outcome.steps.map(\.command).contains("# on pi1 as root\necho \"$WHO ${a-none}\"\n"))
    }

    @Test func theStandardReadingSaysWhereALoginsLinesRun() async throws {
        let outcome = try await follow(blocks("ssh pi1\necho ${WHO-operator}"), "")
        #expect(outcome.steps.map(\.stdout) == ["operator\n"])
        #expect(outcome.steps.first?.command.hasPrefix("# line 4: `ssh pi1` has no command") == true)
    }

    @Test func aFailedLoginRunsNothingElsewhere() async throws {
        let outcome = try await follow(blocks("ssh nas\ntouch made"), Self.asTyped) { home in
            #expect(!FileManager.default.fileExists(atPath: home + "/made"))
        }
        #expect(outcome.steps.map(\.exit) == [255] && outcome.steps.map(\.succeeded) == [false])
        #expect(
            outcome.steps.first?.failedCommands == [FailedCommand(line: 4, command: "ssh nas", status: 255)])
    }

    @Test func theTranscriptShowsBothAddresses() async throws {
        let outcome = try await follow(
            blocks("ssh 192.0.2.1\necho 192.0.2.1"), "{reading: wide, hosts: {192.0.2.1: pi2}}")
        #expect(outcome.steps.map(\.stdout) == ["pi2\n"])
        #expect(
            outcome.steps.first?.command
                == "# on pi2\n# line 4 as written: ssh 192.0.2.1\n# line 5 as written: echo 192.0.2.1\necho pi2\n"
        )
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func aSecretIsTypedAndShownNowhere(_ login: String) async throws {
        let outcome = try await follow(
            blocks("\(login)echo <KEY> \"$PHRASE\" | tee ~/typed\nset -x; false <KEY>"),
            "{reading: wide, values: {KEY: {secret: share}, $PHRASE: {secret: phrase}}}"
        ) { home in
            let typed = try String(
                contentsOfFile: home + (login.isEmpty ? "" : "/pi1") + "/typed", encoding: .utf8)
            #expect(typed == "\(Self.secret) two words\n")
            #expect(
                (try? String(contentsOfFile: home + "/arguments", encoding: .utf8))?.contains("c2hh") != true)
        }
        #expect(outcome.steps.first?.stdout == "‹share› ‹phrase›\n")
        #expect(outcome.message != nil && !"\(outcome)".contains("c2hh"))
    }

    @Test(arguments: [
        ("none", "the secret store has no `none`; it has phrase, share"), ("phrase", "is not one plain word"),
    ])
    func anUnusableSecretStopsAllBeforeItRuns(_ name: String, _ message: String) async throws {
        let outcome = try await follow(blocks("date", "echo <key>"), "values: {key: {secret: \(name)}}")
        #expect(outcome.steps.isEmpty && outcome.message?.contains(message) == true)
    }

    @Test func aCommandsValueIsLookedUpOnceWhenItIsNeeded() async throws {
        let outcome = try await follow(
            blocks("echo pi3 >node", "ssh {{ node }}\necho $WHO\nexit", "rm node; echo {{ node }}"),
            "{reading: wide, values: {node: {run: cat node}}}")
        #expect(outcome.steps.map(\.stdout) == ["", "pi@pi3\n", "pi3\n"])
        #expect(
            outcome.steps.last?.command.hasPrefix("# node is \("pi3".asQuote), the output of: cat node\n")
                == true)
    }

    @Test(arguments: [
        ("'false'", "failed: exit status 1"), ("'true'", "printed nothing"),
        ("echo 'a; b'", "one line of plain words"),
    ])
    func aCommandWithoutAValueFailsTheStep(_ command: String, _ reason: String) async throws {
        let outcome = try await follow(
            blocks("echo <a>"), "shell: as typed\nvalues:\n  a:\n    run: \(command)")
        #expect(outcome.message?.contains(reason) == true && outcome.steps.map(\.stdout) == [""])
    }

    @Test(
        arguments: ["", "ssh pi1\n"],
        [
            ("pg_restor dump", false), ("./restore.sh", false), ("pg_dumpp | cat", false),
            ("echo $(hostnam)", false),
            ("grep missing /dev/null", true), ("docker-composee up || true", true),
            ("command -v podmann", true),
        ])
    func `a command that does not exist fails its step, also as typed`(
        login: String, line: (text: String, isFine: Bool)
    )
        async throws
    {
        let outcome = try await follow(blocks("\(login)\(line.text)\necho on"), Self.asTyped)
        #expect((outcome.end == .followed) == line.isFine, "\(outcome.message ?? "")")
    }

    @Test func aWatchEndsAndTheBlockGoesOn() async throws {
        let outcome = try await follow(
            blocks("kubectl get pods -w | grep vault\necho on"), "watch: 3s")
        #expect(outcome.end == .followed && outcome.steps.map(\.stdout) == ["vault-0\non\n"])
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func anAliasLastsFromBlockToBlock(_ login: String) async throws {
        let outcome = try await follow(
            blocks("\(login)alias k='echo kubectl'\nk get nodes", "k get pods"), Self.wide)
        #expect(outcome.steps.map(\.stdout) == ["kubectl get nodes\n", "kubectl get pods\n"])
    }

    @Test(arguments: ["", "ssh pi1\nPATH=~/../../bin:$PATH\n"])
    func queriesAreTypedIntoPsql(_ login: String) async throws {
        let text = blocks("\(login)psql -d postgres") + "\n```sql\nCREATE DATABASE \"$erp\";\n\\q\n```\n"
        let outcome = try await follow(text, Self.wide)
        #expect(
            outcome.steps.suffix(1).map(\.stdout) == [
                "psql -d postgres -v ON_ERROR_STOP=1 -f -\nCREATE DATABASE \"$erp\";\n"
            ])
    }

    @Test(arguments: ["kubectl exec -it a -- sh", "kubectl debug node/pi3 -it --image=busybox"])
    func aContainersShellLastsUntilExitAndIsStrict(_ opening: String) async throws {
        let outcome = try await follow(
            blocks(
                "\(opening)\na=1", "echo $WHO $a\nexit\necho ${WHO-operator}", "\(opening)\nfalse\necho never"
            ), Self.wide)
        #expect(outcome.steps.map(\.stdout) == ["container 1\n", "operator\n", ""])
        #expect(outcome.steps.map(\.exit) == [0, 0, 1])
    }

    @Test func execGetsATerminal() async throws {
        let outcome = try await follow(blocks("kubectl exec -it vault-0 -- vault status"), Self.wide)
        #expect(outcome.end == .followed && outcome.steps.map(\.stdout) == ["on a terminal\n"])
    }

    @Test(arguments: [("", " &"), ("", ""), ("ssh pi1\nPATH=~/../../bin:$PATH\n", " &")])
    func aForwardedPortLivesUntilTheSectionEnds(_ login: String, _ ampersand: String) async throws {
        let text = blocks(
            "\(login)kubectl port-forward svc/a 8080:80\(ampersand)", ": </dev/tcp/127.0.0.1/8080")
        var process = ""
        let outcome = try await follow(text, Self.wide, processes: .shared) { home in
            process = try String(
                contentsOfFile: home + (login.isEmpty ? "" : "/pi1") + "/forward.pid", encoding: .utf8)
        }
        #expect(outcome.end == .followed && outcome.steps.count == 2)
        let commandLine = "/proc/\(process.dropLast())/cmdline"
        try await eventually("the forwarding has ended", within: .seconds(30)) {
            FileManager.default.contents(atPath: commandLine)?.isEmpty == false ? nil : true
        }
    }

    @Test func aJobIsNotSweptAwayInTheSandbox() async throws {
        let outcome = try await follow(blocks("sleep 600 &", "kill -0 $!"), Self.wide)
        #expect(outcome.end == .followed)
    }

    @Test(arguments: ["", "ssh pi1\n"])
    func aPersonDoesAStepWithoutAMark(_ login: String) async throws {
        let outcome = try await follow(
            blocks("\(login)read -rp 'Key: ' key\necho \"${#key}\"") + "\nRing the share holders.\n",
            """
            reading: wide
            steps:
              - {block: read, manual: {minutes: 2, answers: [{prompt: "Key:", type: [share]}]}}
              - {prose: Ring, manual: {minutes: 10}}
            """)
        #expect(outcome.end == .followed && outcome.humanMinutes == 12)
        #expect(
            outcome.steps.map(\.stdout) == ["Key: 11\n", ""] && outcome.steps.map(\.role) == [.human, .human])
    }

    @Test func scriptsBesideTheRunbookAreThereToCall() async throws {
        let (text, files) = (blocks("./scripts/unseal.sh"), ["scripts/unseal.sh": "echo \"$ADDRESS\""])
        let outcome = try await follow(text, "{files: [scripts], values: {$ADDRESS: pi1}}", files: files)
        #expect(outcome.steps.map(\.stdout) == ["pi1\n"])
        let missing = try await follow(text, "files: [script]", files: files)
        #expect(missing.steps.isEmpty && missing.message?.contains("`files` names script,") == true)
    }
}
