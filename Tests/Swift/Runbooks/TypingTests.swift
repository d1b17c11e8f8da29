import Testing

@testable import Runbooks

/// Prompts, placeholders, addresses and scripts are recognised as a person would.
@Suite struct TypingTests {
    @Test(arguments: [
        (
            "root@pi2:~# systemctl restart docker\npi2 $ df -h\npi2# uptime",
            ["root@pi2: systemctl restart docker", "pi2: df -h", "root@pi2: uptime"]
        ),
        ("pi2$ df -h\n/dev/sda1 9G\npi3:~$ uptime\nlaptop$ date", ["pi2: df -h", "pi3: uptime", "date"]),
        ("uptime # of the host\necho $ a", ["uptime # of the host", "echo $ a"]),
    ])
    func aPromptWithoutAUserNamesItsMachine(_ lines: String, _ typed: [String]) throws {
        #expect(try Wild("```\n\(lines)\n```", Wild.wide).typed() == typed)
    }

    @Test(arguments: [
        ("ls /mnt/backups/{day}/erp.dump", "{day}"), ("ssh pi1 'cat /srv/{date}/a'", "{date}"),
        ("kubectl delete pod [name]", "[name]"), ("tar -xf /path/to/backup.tgz", "/path/to/backup.tgz"),
        ("tar -xf /chemin/vers/archive", "/chemin/vers/archive"), ("vault operator unseal <clé>", "<clé>"),
        ("vault login <jeton d'été>", "<jeton d'été>"),
    ])
    func aPlaceholderIsNamedUntilItHasAValue(_ line: String, _ text: String) throws {
        let findings = try Wild(sh: line, Wild.wide).checked().flatMap(\.findings)
        #expect(findings.map(\.kind) == [.placeholder] && findings.first?.message.contains(text) == true)
        for value in ["v", "{secret: key}"] {
            #expect(try Wild(sh: line, "values: {\"\(text)\": \(value)}").isDrillable())
        }
    }

    @Test(arguments: [
        "awk '{print}' a", "jq '{name}' a", "curl -w %{http_code} localhost", "echo ${name} {a,b} [INFO]",
        "git show @{upstream}",
        "ls a[0-9] [ab].txt", "xargs -I {} ls {}", "kubectl get pod a -o jsonpath={.spec.nodeName}",
        "a[key]=1",
    ])
    func aShellsOwnBracketsAreNone(_ line: String) throws {
        #expect(try Wild(sh: line, Wild.wide).named(.placeholder) == [])
    }

    @Test(arguments: [
        ("for ip in 10.9.8.7 10.9.8.6; do\n  ssh root@$ip date\ndone", ["10.9.8.6", "10.9.8.7"]),
        ("NODES=(nas pi1)\nfor node in \"${NODES[@]}\"; do ssh \"${node}\" date; done", ["nas"]),
        ("export PEERS=\"10.9.8.7 10.9.8.6\"", ["10.9.8.6", "10.9.8.7"]),
        ("for word in nas db; do echo $word; done", []),
    ])
    func hostsInLoopsAndAssignmentsAreNamed(_ script: String, _ hosts: [String]) throws {
        #expect(try Wild(sh: script).messages(.unknownHost).map { String($0.prefix { $0 != " " }) } == hosts)
    }

    @Test(arguments: [
        "~/bin/restore.sh", "/opt/backup/restore.sh --all", "python3 tools/restore.py", "bash ~/lab/none.sh",
    ])
    func aScriptThatIsNotThereIsNamed(_ line: String) throws {
        var wild = try Wild(sh: line)
        wild.profile.labFolder = "/nonexistent"
        #expect(try wild.named(.missingProgram) == [line] && !wild.isDrillable())
    }

    @Test(arguments: [
        ("docker restart postgres", RunbookFinding.Kind.login), ("swift --version", .missingProgram),
    ])
    func whatOnlyTheHostHasIsNotTheOperators(_ line: String, _ kind: RunbookFinding.Kind) throws {
        var wild = try Wild(sh: "kubectl get nodes | jq . | awk 1\n" + line)
        wild.profile.operatorPrograms = .operatorSide(tools: ["kubectl", "docker"])
        #expect(try wild.checked().flatMap(\.findings).map(\.kind) == [kind])
    }

    @Test(arguments: [
        "Expected:\n\n```text\nREADY=True\n```", "The data is in:\n\n```text\n/srv/data\n```",
        "Résultat :\n\n```\nactive\n```",
    ])
    func plainOutputNeedsNoDecision(_ text: String) throws {
        let wild = try Wild("```sh\ndate\n```\n\n" + text, Wild.wide)
        #expect(try wild.isDrillable() && wild.named(.notRun).count == 1)
    }

    @Test(arguments: [
        (
            "kubectl debug node/pi3 -it --image=busybox\nrm -f /host/tmp/lock",
            "kubectl debug node/pi3 -i --image=busybox", "container"
        ),
        (
            "kubectl exec -it vault-0 -- /bin/sh\nrm -f /host/tmp/lock", "kubectl exec -i vault-0 -- /bin/sh",
            "container"
        ),
        (
            "ssh pi1\nsudo docker run --rm -it alpine sh\nrm -f /host/tmp/lock",
            "sudo docker run --rm -i alpine sh", "container"
        ),
        ("ssh -t pi1 sudo chroot /mnt\nrm -f /host/tmp/lock", "ssh pi1 sudo chroot /mnt", "chroot"),
    ])
    func linesAfterAShellInAContainerGoToIt(_ script: String, _ command: String, _ name: String) throws {
        let wild = try Wild(sh: script + "\nexit\ndate", "{reading: wide, shell: as typed}")
        let steps = try wild.section().steps
        #expect(
            steps.map(\.block?.script) == [
                "\(command) <<'END_OF_INPUT_1'\nrm -f /host/tmp/lock\nexit\nEND_OF_INPUT_1\n", "date\n",
            ])
        #expect(try steps.map(\.input?.program) == [name, nil] && wild.isDrillable())
        let literal = try Wild(sh: script).checked().flatMap(\.findings)
        #expect(literal.first?.kind == .login && literal.first?.weight == .undrillable)
    }

    @Test(arguments: [
        "```bash\npsql erp\n```\n\n```sql\nDROP TABLE a;\n\\q\n```\n\n```bash\ndate\n```",
        "```bash\npsql erp\nDROP TABLE a;\ndate\n```",
        "```console\n$ psql erp\npsql (15.4)\nerp=# DROP TABLE a;\nDROP TABLE\nerp=# \\q\n$ date\n```",
        "```bash\npsql erp\n```\n\n```\nerp=> DROP TABLE a;\nDROP TABLE\n```\n\n```bash\ndate\n```",
    ])
    func queriesGoToTheClientUntilItIsLeft(_ text: String) throws {
        let wild = try Wild(text, Wild.wide)
        #expect(
            try wild.typed() == [
                "psql erp -v ON_ERROR_STOP=1 -f - <<'END_OF_INPUT_1'", "DROP TABLE a;", "END_OF_INPUT_1",
                "date",
            ])
        #expect(try wild.isDrillable())
    }

    @Test func queriesWithoutAClientAreNotRun() throws {
        let wild = try Wild("```sh\npsql\n\\q\n```\n\n```sql\nDROP TABLE a;\n```", Wild.wide)
        #expect(try !wild.typed().contains("DROP TABLE a;") && wild.named(.notRun) == ["DROP TABLE a;"])
    }

    @Test func aContainerThatIsNeverLeftIsAskedAbout() throws {
        let text = "```sh\nkubectl exec -it a -- sh\nls\n```\n\n```sh\nkubectl get pods\n```"
        #expect(try Wild(text, Wild.wide).named(.login) == ["kubectl exec -it a -- sh", "kubectl get pods"])
        let answered = try Wild(text, "{reading: wide, steps: [{block: get pods, on: operator}]}")
        #expect(try answered.isDrillable() && answered.section().steps.count == 2)
    }

    @Test(arguments: ["", "sections: {VaultSeal: R}"])
    func aFileWithoutHeadingsIsOneSection(_ settings: String) throws {
        let wild = try Wild("Look:\n\n```sh\ndate\n```", settings, isWhole: true)
        #expect(wild.runbook.sections.map(\.title) == ["R"] && wild.runbook.problemsBeforeSections.isEmpty)
        #expect(try wild.checked().first?.stepCount == 1 && wild.isDrillable() == !settings.isEmpty)
    }

    @Test(arguments: [
        ("values: {vault-0: hashicorp-vault-0}", "write the key in backquotes"),
        ("values: {<nod>: pi1}", "the nearest is `<node>`"),
        ("hosts: {nas.hom: pi1}", "the nearest is `nas.home`"),
    ])
    func aSettingThatMatchesNothingIsAnError(_ settings: String, _ hint: String) throws {
        let unused = try #require(try Wild(sh: "ssh nas.home ping vault-0 <node>", settings).checked().last)
        #expect(unused.reasons.map(\.location) == ["profile.yml:1"] && unused.drills == ["VaultSeal"])
        #expect(unused.reasons.first?.message.contains(hint) == true, "\(unused.reasons)")
    }

    @Test func aRuleThatMatchesNothingNamesTheNearestLine() {
        let error = #expect(throws: RunbookError.self) {
            try Wild(sh: "date\nvault operator init", "steps: [{command: vault operater init, run: never}]")
        }
        #expect(error?.description.contains("the nearest is `vault operator init` at line 5") == true)
    }
}
