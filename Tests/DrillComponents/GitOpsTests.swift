import DrillManifest
import Foundation
import Machines
import StrictYAML
import Testing

@testable import DrillComponents

/// A manifest that names the built-in base, and what is said about Argo CD's Applications.
struct GitOpsTests {
    private static let manifest = """
        schema: 3
        root: ../..
        base: one-node
        gitops:
          repositories: {"git@forge.test:me/lab.git": .}
          roots: root.yaml
        """

    private func load(_ manifest: String = manifest, standIns: String = "") throws -> ManifestProfile {
        let top = FileManager.default.temporaryDirectory.appending(path: "gitops-\(UUID().uuidString)")
        let folder = top.appending(path: "drills/sandbox")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: top) }
        try Data().write(to: top.appending(path: "root.yaml"))
        try Data(standIns.utf8).write(to: folder.appending(path: "stand-ins.yml"))
        _ = try Git(in: top.path).data(["init", "--quiet"])
        return try ManifestProfile(
            name: "sandbox",
            manifest: ProfileManifest(YAMLNode(parsing: manifest, file: "profile.yml"), folder: folder.path),
            collections: "")
    }

    @Test func `two projects have one checkpoint, and every edit is only pushed`() throws {
        let (one, other) = (try load(), try load(Self.manifest + "\ndownloads: {hosts: [quay]}"))
        #expect(ProvisioningInputs(of: one).paths == ProvisioningInputs(of: other).paths)
        #expect(ProvisioningInputs(of: one).settings == ProvisioningInputs(of: other).settings)
        #expect(Rollout(of: ["root.yaml"], in: one, provisions: true).names == ["push and sync"])
    }

    @Test func `servers beside the cluster need no other checkpoint, and are named as stand-ins`() throws {
        let more = """

              postgres: {hosts: [192.168.1.202, db.home]}
            buckets: [https://s3.example.org/copies, "http://192.168.1.9:9000/photos"]
            """
        let (bare, full) = (try load(), try load(Self.manifest + more))
        #expect(ProvisioningInputs(of: bare).settings == ProvisioningInputs(of: full).settings)
        #expect(bare.plan.hosts == full.plan.hosts)
        #expect(full.plan.wildcards == ["db.home": "10.77.0.1", "s3.example.org": "10.77.0.252"])
        #expect(
            full.manifest.addressesInFiles == ["192.168.1.202": "10.77.0.1", "192.168.1.9": "10.77.0.252"])
        #expect(bare.builtInStandIns.isEmpty)
        #expect(full.builtInStandIns.map(\.component) == ["buckets", "PostgreSQL beside the cluster"])
    }

    @Test(arguments: [
        ("buckets: s3://copies", "", "profile.yml:7: buckets: expected an endpoint and a bucket's name"),
        ("buckets: https://pi1.home/copies", "", "profile.yml:7: buckets: `pi1.home` leads to a machine"),
        ("  postgres: {hosts: 'db:5432'}", "", "profile.yml:7: gitops.postgres.hosts: expected a host name"),
        ("provision: {run: make}", "", "profile.yml:7: provision: the base `one-node` builds the machine"),
        (
            "  skip: {Longhorn: big}", "",
            "profile.yml:7: gitops.skip.Longhorn: expected an Application's name"
        ),
        ("  vault: {apply: iac}", "", "profile.yml:7: gitops.vault.apply: `iac` does not exist"),
        (
            "probes: {vault: {run: 'true'}}", "",
            "profile.yml:7: probes.vault: the base already has a probe with this name"
        ),
        ("", "secrets: {a: {b: c}}", "drills/sandbox/stand-ins.yml:1: secrets.a: expected NAMESPACE/NAME"),
    ])
    func `a mistake has its file and line`(line: String, standIns: String, words: String) {
        let error = #expect(throws: YAMLError.self) {
            try load(Self.manifest + "\n" + line, standIns: standIns)
        }
        #expect(error?.description.hasPrefix(words) == true)
    }

    @Test func `each Application is shown with the error of its own sync`() throws {
        let applications = try ["a", "b"].map { name in
            let json =
                #"{"metadata": {"name": "\#(name)"}, "status": {"operationState": {"message": "no kind \#(name)"}}}"#
            return try JSONDecoder().decode(ApplicationsHealthy.Application.self, from: Data(json.utf8))
        }
        #expect(
            ApplicationsHealthy.problems(of: applications).sorted() == [
                "a is Unknown and Unknown (no kind a)", "b is Unknown and Unknown (no kind b)",
            ])
    }
}
