import DrillManifest
import Foundation
import Runbooks
import StrictYAML
import Testing

@testable import Gate

/// The files in this repository's `.gate/`, held against its profiles.
@Suite struct ProjectRulesTests {
    private let repository: Repository
    private let configuration: GateConfiguration

    init() throws {
        let repository = try Repository(around: CorpusEntry.folder.path)
        self.repository = repository
        configuration = try GateConfiguration(among: repository.regularFiles(at: "HEAD").map(\.path)) {
            path throws(GateError) in
            guard let data = FileManager.default.contents(atPath: "\(repository.path)/\(path)") else {
                throw GateError("there is no \(path)")
            }
            return String(decoding: data, as: UTF8.self)
        }
    }

    /// The gate refuses a change of a file that no rule knows, whatever the drills show.
    @Test func `every tracked file has a rule`() throws {
        let paths = try repository.git("ls-files", "-z").split(separator: 0)
            .map { String(decoding: $0, as: UTF8.self) }
        try #require(paths.contains("Package.swift"))
        let byPath = configuration.rules.rules.filter { $0.content == nil }
        let unknown = paths.filter { path in !byPath.contains { $0.matches(path: path) } }
        #expect(unknown == [], "give each a rule in .gate/rules.yml")
    }

    @Test(arguments: [
        "profile.yml": true, "human.yml": true, "faults/push-value.sh": true,
        "faults/webhook/webhook.py": true,
        "gates/link.sh": true, "changes/push.sh": true, "CLUSTER_RECOVERY.md": false, "plays/site.yml": false,
        "iac/vault.tf": false, "repositories/erp/schema.sql": false,
        "repositories/erp/chart/values.yaml": false,
    ])
    func `in cluster, what judges a change needs approval, and what is judged does not`(
        file: String, judges: Bool
    ) {
        #expect(configuration.judgesChanges("Fixtures/cluster/\(file)") == judges)
    }

    /// A grant under another name than `parity.yml` uses would silently grant nothing.
    @Test func `cluster has the grants that the docs promise`() throws {
        let promised: Set<ChangeClass> = [.ansible, .vault, .postgres, .gitops, .kubernetes, .pki, .dns]
        let refused = try classesWithoutGrant(in: "cluster")
        #expect(refused.isDisjoint(with: promised) && refused.contains(.storage), "\(refused)")
    }

    private func classesWithoutGrant(in profile: String) throws -> Set<ChangeClass> {
        let parity = try YAMLNode(contentsOf: "\(repository.path)/Fixtures/\(profile)/parity.yml")
        var refused: Set<ChangeClass> = []
        for part in try ParityManifest(forGate: parity).components where part.kind != .same {
            let grants = configuration.policy.grants.filter {
                $0.component == part.component && $0.covers(part.here?.name)
            }
            refused.formUnion(part.changeClasses.subtracting(grants.flatMap(\.classes)))
        }
        return refused
    }

    @Test(
        arguments: [
            ("Fixtures/cluster/repositories/erp/chart/values.yaml", "replicas: 2", [.gitops]),
            (
                "Fixtures/cluster/repositories/tools/hashicorp-vault/values.yaml", "a: b",
                [.vault, .gitops]
            ),
            (
                "Fixtures/cluster/repositories/tools/pgbouncer/values.yaml", "a: b",
                [.postgres, .gitops]
            ),
            (
                "Fixtures/cluster/repositories/erp/chart/claim.yaml", "kind: PersistentVolumeClaim",
                [.gitops, .storage]
            ),
            ("Fixtures/cluster/bootstrap/templates/coredns.yaml", "a: b", [.gitops, .dns, .kubernetes]),
            ("Fixtures/cluster/plays/files/control-plane/etcd.service", "A=b", [.ansible, .kubernetes]),
            ("Fixtures/cluster/plays/files/backup/backup", "true", [.ansible, .recovery]),
            ("Fixtures/cluster/iac/main.tf", "default_ttl = 60", [.vault]),
            ("Fixtures/cluster/iac/main.tf", "  \"CREATE ROLE x\",", [.vault, .postgres]),
            ("Fixtures/cluster/hooks/unseal.sh", "kubectl get pods", [.recovery]),
            ("Fixtures/cluster/profile.yml", "settle: 3m", [.ansible, .recovery]),
            ("Fixtures/cluster/profile.yml", "  - {conda: vault=1.22.0}", [.ansible, .vault, .recovery]),
            (
                "Fixtures/cluster/profile.yml", "  - {conda: kubernetes-server=1.35.0}",
                [.ansible, .kubernetes, .recovery]
            ),
            ("Ansible/ansible_collections/recovery_drills/guard/galaxy.yml", "a: b", [.ansible, .recovery]),
            ("Fixtures/cluster/dns/main.tf", "ttl = 300", [.dns]),
            (
                "Fixtures/cluster/repositories/erp/chart/job.yaml", "apiVersion: batch/v1",
                [.gitops, .kubernetes]
            ),
            ("Examples/shop/profile.yml", "schema: 1", []),
        ] as [(String, String, Set<ChangeClass>)])
    func `an added line has these classes`(path: String, line: String, classes: Set<ChangeClass>) throws {
        let diff = """
            diff --git a/\(path) b/\(path)
            index 1111111..2222222 100644
            --- a/\(path)
            +++ b/\(path)
            @@ -0,0 +1 @@
            +\(line)

            """
        let classification = Classification(of: try ChangeDiff(diff: diff), by: configuration)
        #expect(classification.problems == [])
        #expect(classification.classes == classes)
    }
}
