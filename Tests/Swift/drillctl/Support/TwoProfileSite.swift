import Evidence
import Foundation
import Runbooks
import StrictYAML

/// A repository with the profiles `shop` and `cluster`, in which drills leave evidence.
struct TwoProfileSite {
    let site: GateSite

    static let manifest = "schema: 4\nrunbook: {path: CLUSTER_RECOVERY.md}\n"
    static let runbook = "# R\n\n## Vault is sealed\n\n- [AGENT] Look.\n\n## Power\n\n- [AGENT] Wait.\n"
    private static let classes = "vault, ansible, gitops, kubernetes, recovery"
    private static let map =
        MapTests.header
        + [
            "shop | Vault is sealed | VaultSeal | sealed", "shop | Power | DiskFull | full",
            "cluster | Vault is sealed | VaultSeal | sealed",
            "cluster | Power | PowerCut | at once; old clocks",
        ].map { "| \($0) | \(classes) | 10 min | 0 writes | - | - | - | - |\n" }.joined()

    /// A policy that asks only for the drills, and for a plan of DNS.
    static let policy = """
        maxAgeDays: 35
        emptySectionMustFail: false
        checks: {cluster: {ansible: [], gitops: [], vault: [], dns: [Plan]}, shop: {ansible: []}}

        """

    init() throws {
        var files = [
            "RECOVERY_MAP.md": Self.map, ".gate/policy.yml": Self.policy,
            "Ansible/guard/plugin.py": "pass\n",
            "Fixtures/cluster/hooks/unseal.sh": "true\n",
            "Fixtures/cluster/repositories/erp/values.yaml": "a: 1\n",
        ]
        for profile in ["shop", "cluster"] {
            files["Fixtures/\(profile)/CLUSTER_RECOVERY.md"] = Self.runbook
            files["Fixtures/\(profile)/profile.yml"] = Self.manifest
            files["Fixtures/\(profile)/parity.yml"] = "components: []\n"
            for name in ["plays/site.yml", "inventory/hosts.yml", "ansible.cfg"] {
                files["Fixtures/\(profile)/\(name)"] = "# \(name)\n"
            }
        }
        site = try GateSite(files, copying: [".gate/rules.yml"])
    }

    /// Adds a line to a file, and commits that.
    func edit(_ path: String) throws {
        let text = (try? String(contentsOfFile: "\(site.repository)/\(path)", encoding: .utf8)) ?? ""
        try site.commit([path: text + "# edited\n"])
    }

    /// Stores passed verdicts for a profile as it is checked out, with the digests that the engine records.
    func drill(_ profile: String, skipping: String? = nil, mutation: String? = nil) throws {
        let record = try record(of: profile)
        let run = try store.openRun(record, signedBy: nil)
        let runbook = try runbook(of: profile)
        for row in try RecoveryMap(text: Self.map, name: "M").rows(profile: profile) {
            for name in row.cases {
                if name == skipping {
                    try run.skip(
                        .init(drill: row.drill, case: name, missingCapabilities: ["own-clock"], command: "c"))
                    continue
                }
                var verdict = Verdict(drill: row.drill, case: name)
                let section = try runbook.section(titled: row.section, drill: row.drill, case: name)
                verdict.section = .init(title: section.title, line: section.line, sha256: section.sha256)
                (verdict.mapRowSHA256, verdict.sandbox, verdict.mutation) = (
                    row.sha256, .init(of: record), mutation
                )
                (verdict.commit, verdict.dirty) = (try site.git("rev-parse", "HEAD"), false)
                (verdict.result, verdict.recoverySeconds) = (.passed, 225)
                verdict.fault = .init(kind: "seal", target: "pi2", confirmed: true)
                let one = try run.beginCase(verdict, redactor: .none)
                try DrilledSite.recover(one, &verdict)
                try one.finish(verdict)
            }
        }
    }

    /// Stores a passed verdict of `Plan` for profile `cluster`, in which one loss was declared.
    func plan(declaring loss: String, digests: [String]? = nil) throws {
        let record = try record(of: "cluster")
        var verdict = Verdict(drill: "Plan", case: "the plan")
        verdict.kind = .gate
        verdict.sandbox = .init(of: record)
        verdict.commit = try site.git("rev-parse", "HEAD")
        verdict.dirty = false
        verdict.result = .passed
        verdict.checks = [.init(name: "plan", holds: true, seen: "1 to update")]
        verdict.change = Verdict.ChangeReport()
        verdict.change?.mayDiffer = [loss]
        verdict.change?.planDigests = digests
        try store.openRun(record, signedBy: nil).beginCase(verdict, redactor: .none).finish(verdict)
    }

    private var store: EvidenceStore {
        EvidenceStore(root: URL(filePath: "\(site.program.scratch)/evidence"))
    }

    private func record(of profile: String) throws -> RunRecord {
        var record = RunRecord()
        (record.shelf, record.profile) = (.verdicts, profile)
        record.boundary = [.init(check: "connect", ok: true, seen: "unreachable", seconds: 0)]
        record.digests = try ProfileMaterials.digests(ofProfile: "Fixtures/\(profile)", in: site.repository)
        return record
    }

    private func runbook(of profile: String) throws -> Runbook {
        let folder = "\(site.repository)/Fixtures/\(profile)"
        let entries = try YAMLNode(contentsOf: "\(folder)/profile.yml").entries()
        let settings =
            try entries.first { $0.key == "runbook" }.map { try RunbookSettings($0.value) } ?? .init()
        return try Runbook(contentsOf: "\(folder)/\(settings.path)", settings: settings)
    }
}
