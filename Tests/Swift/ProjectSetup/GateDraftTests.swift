import DrillEngine
import Runbooks
import Testing

@testable import Gate

/// What the gate decides by the rules and the policy that `init` writes.
struct GateDraftTests {
    @Test func anEditIsOfTheClassOfItsWholeFile() async throws {
        let files: [String: (text: String, classes: Set<ChangeClass>)] = [
            "class.yml": (
                "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nnumberOfReplicas: 3\n",
                [.kubernetes, .storage]
            ),
            "app.yml": ("apiVersion: argoproj.io/v1alpha1\nrevision: 3\n", [.kubernetes, .gitops]),
            "app.hcl": ("path \"kv/app\" {\n  max_ttl = 3\n}\n", [.vault]),
            "zone": ("$ORIGIN example.org.\nwww A 198.51.100.3\n", [.dns]),
            "ca.pem": ("-----BEGIN CERTIFICATE-----\nMII3\n", [.pki]),
            "migrations/0002_period.py": ("Check.objects.update(period=3)\n", [.postgres]),
            "views.py": ("capabilities = []  # 3 of them, in a list\n", []),
            "policy.yml": ("policy: |\n  path \"kv/3\" { capabilities = [\"read\"] }\n", [.vault]),
            "records.j2": ("www IN A 198.51.100.3\n", [.dns]),
            "tasks.yml": ("- definition:\n    apiVersion: v1\n    kind: StorageClass\n- retries: 3\n", []),
        ]
        let repository = try UsersRepository()
        for (name, file) in files { try repository.write(file.text, to: "files/\(name)") }
        try await repository.initialize()
        try repository.commit()
        try repository.shell("find files -type f -exec sed -i s/3/1/ {} +")
        try repository.commit()
        let touches = try decision(in: repository).touches
        for (name, file) in files {
            let classes = Set(touches.filter { $0.path == "files/\(name)" }.map(\.changeClass))
            #expect(classes == file.classes.union([.ansible]), "\(name)")
        }
    }

    @Test func aFirstWorkflowNeedsApprovalAndEachCaseItsControl() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.commit()
        try repository.write("on: push\n", to: ".github/workflows/gate.yml")
        try repository.commit()
        let decision = try decision(in: repository)
        #expect(decision.unapprovedPaths == [".github/workflows/gate.yml"] && decision.reasons.count == 1)
        #expect(decision.drills.flatMap(\.cases).flatMap(\.obstacles).map(\.remedy) == [.drill, .control])
    }

    @Test func aPlayMustBeIdempotentAndARootGetsADraftOfPlan() async throws {
        let repository = try UsersRepository()
        for root in ["dns", "dns/modules/mail"] { try repository.write("", to: "\(root)/main.tf") }
        try await repository.initialize()
        try repository.commit()
        let manifest = try repository.text("drills/sandbox/profile.yml")
        #expect(manifest.contains("\ngates:\n  Idempotence: {}") && manifest.contains("  # Parity: {prod: "))
        #expect(manifest.matches(of: /- \{path: (\S+), plannedOnly/).map(\.1) == ["dns"])
        try repository.write("# edited\n", to: "dns/main.tf")
        try repository.commit()
        #expect(
            try decision(in: repository).drills.filter { $0.section == nil }.map(\.drill) == [
                "Apply", "Idempotence",
            ])
    }

    private func decision(in repository: UsersRepository) throws -> Decision {
        let request = Promotion.Request(
            repository: repository.path, base: "HEAD~", pinned: nil,
            evidence: "\(repository.path)/evidence", trustedHead: nil,
            requiresSignature: false, decided: nil, asked: [])
        return try Promotion.decide(request).decision
    }
}
