import Runbooks
import StrictYAML
import Testing

@testable import Operator

/// What bash and ShellCheck find has the runbook's lines.
@Suite struct ShellLintTests {
    private func check(
        _ markdown: String, _ settings: String = "", shellCheck: String = "shellcheck"
    ) async throws -> (findings: [RunbookFinding], notChecked: [String]) {
        let runbook = try Runbook(
            text: markdown, name: "R.md", settings: RunbookSettings(YAMLNode(parsing: settings, file: "p")))
        let checked = try await ShellLint.check(
            RunbookCheck.findings(runbook: runbook, map: nil, profile: CheckedProfile()),
            variables: ["KUBECONFIG"],
            shellCheck: shellCheck)
        return (
            checked.sections.flatMap(\.findings).filter { [.syntax, .unsetVariable].contains($0.kind) },
            checked.notChecked
        )
    }

    @Test(arguments: [
        ("until true; do\n  sleep 2", "until"), ("date\nif true; fi", "if true"), ("echo 'open", "echo"),
    ])
    func aSyntaxErrorIsNamedAndHidesNothingAfterIt(_ script: String, _ word: String) async throws {
        let text = runbook(script, "echo <pod name> <node>; echo $LEADER")
        let findings = try await check(text).findings
        #expect(findings.map(\.kind) == [.syntax, .unsetVariable])
        #expect(findings.map(\.line) == [try line(of: word, in: text), try line(of: "LEADER", in: text)])
    }

    @Test(arguments: [
        (
            ["export VAULT_ADDR=a\nlogin \"$ROOT_TOKEN\" $VAULT_ADDR\nssh \"${LEADER}\" date"],
            ["$ROOT_TOKEN", "$LEADER"]
        ),
        (["node=a", "echo $node $nodes"], ["$nodes"]),
        (["echo $HOME $KUBECONFIG $GIVEN ${MAYBE:-a} '$NOT'"], []),
        (["A=1\nssh pi1\nB=2\necho $A $B\necho $KUBECONFIG"], ["$A", "$KUBECONFIG"]),
        (["N=pi1\nssh $N\ndate"], []),
    ])
    func aVariableMustBeSetInItsOwnShell(_ scripts: [String], _ unset: [String]) async throws {
        let text = "# A\n\n" + scripts.map { "```sh\n\($0)\n```\n" }.joined()
        let (findings, notChecked) = try await check(text, "{reading: wide, values: {$GIVEN: a}}")
        #expect(findings.map { String($0.message.prefix { $0 != " " }) } == unset)
        #expect(notChecked.isEmpty)
    }

    @Test func aSectionThatKeepsShellCheckBusyIsNamedAndHidesNoOther() async throws {
        let nested = String(repeating: "$(echo ", count: 30) + String(repeating: ")", count: 30)
        let (findings, notChecked) = try await check(
            "# A\n```sh\necho \(nested)\n```\n# B\n```sh\necho $B\n```")
        #expect(findings.map(\.line) == [7])
        #expect(
            notChecked == [
                "R.md:1: variables were not checked in \"A\": ShellCheck needs more than the limit of 2 s or 1 GB for it"
            ])
    }

    @Test func aBlockThatCrashesBashIsNotTakenForRight() async throws {
        let nested = String(repeating: "$(a ", count: 20_000) + String(repeating: ")", count: 20_000)
        #expect(
            try await check(runbook(nested)).findings.contains { $0.message.hasPrefix("bash cannot parse") })
    }

    @Test func aMissingShellCheckIsSaid() async throws {
        let (findings, notChecked) = try await check(
            runbook("echo $A", "if"), shellCheck: "no-such-shellcheck")
        #expect(findings.map(\.kind) == [.syntax])
        #expect(notChecked.first?.contains("ShellCheck is missing") == true)
    }
}
