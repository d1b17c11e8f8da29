import Testing

@testable import Runbooks

/// What the built-in cluster has for the lines that need their author's computer, or his Vault's pod.
struct OwnersLinesTests {
    private func section(_ script: String) throws -> Section {
        try Runbook(text: "# A\n\n```sh\n\(script)\n```\n", name: "R.md").sections[0]
    }

    private func values(_ script: String) throws -> [String] {
        try OwnersLines.values(for: section(script)).map { "\($0.written) → \($0.here ?? "?")" }
    }

    @Test(arguments: [
        ("kubectl -n tools exec vault-0 -- vault status", "kubectl -n tools exec vault-0 -- vault → vault"),
        ("kubectl exec -i vault-0 -- sh -c 'vault status'", "kubectl exec -i vault-0 -- sh → sh"),
        ("k=$(jq -r '.unseal_keys_b64[0]' ~/.a/keys.json)", "~/.a/keys.json → /safe/cluster-keys.json"),
        ("file=$HOME/keys.json\njq .root_token $file", "$HOME/keys.json → /safe/cluster-keys.json"),
        (
            "vault operator unseal \"$(cat ~/.a/key)\"",
            "cat ~/.a/key → jq -r '.unseal_keys_b64[0]' /safe/cluster-keys.json"
        ),
        ("export PGPASSWORD=$(cat \"$HOME/.a/pg\")", "cat \"$HOME/.a/pg\" → echo stand-in"),
        ("token=$(cat ~/.a/other)", "cat ~/.a/other → ?"),
    ])
    func `each gets its value`(script: String, value: String) throws {
        #expect(try values(script) == [value])
    }

    @Test(arguments: [
        "kubectl -n shop exec deploy/shop -- psql", "kubectl get pod vault-0", "vault status",
        "cat ~/lab/a.txt",
        "jq .name ~/other.json", "bash -c 'kubectl exec vault-0 -- vault status'",
        "export CREDENTIALS=~/bucket.json\njq .root_token /safe/cluster-keys.json", "# cat ~/.a/key",
        "vault operator init -format=json >~/new.json\njq .root_token ~/new.json",
        "date >~/began\ncat ~/began",
    ])
    func `other lines get none`(script: String) throws {
        #expect(try values(script) == [])
    }

    @Test(arguments: [true, false])
    func `the check names them only on the built-in cluster`(hasBase: Bool) throws {
        var profile = CheckedProfile()
        profile.hasBase = hasBase
        let check = try StepCheck(section: section("kubectl exec vault-0 -- vault status"), profile: profile)
        let suggestion = RunbookFinding.Suggestion.entry(
            of: "values", key: "kubectl exec vault-0 -- vault", value: "vault")
        #expect(check.findings.map(\.suggestion) == (hasBase ? [suggestion] : []))
    }
}
