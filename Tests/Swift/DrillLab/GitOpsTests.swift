import DrillManifest
import Foundation
import Machines
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// A manifest that names the built-in base, and what is said about Argo CD's Applications.
struct GitOpsTests {
    private static let manifest = """
        schema: 4
        root: ../..
        base: one-node
        gitops:
          repositories: {"git@forge.test:me/lab.git": .}
          roots: root.yaml
        """

    private func load(_ manifest: String = manifest, standIns: String = "") throws -> Profile {
        try inProject(standIns: standIns) { try load(manifest, in: $0) }
    }

    private func inProject<Value>(standIns: String = "", _ body: (URL) throws -> Value) throws -> Value {
        let top = FileManager.default.temporaryDirectory.appending(path: "gitops-\(UUID().uuidString)")
        let folder = top.appending(path: "drills/sandbox")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: top) }
        try Data().write(to: top.appending(path: "root.yaml"))
        try Data(standIns.utf8).write(to: folder.appending(path: "stand-ins.yml"))
        _ = try Git(in: top.path).data(["init", "--quiet"])
        return try body(top)
    }

    private func load(_ manifest: String, in top: URL) throws -> Profile {
        let folder = top.appending(path: "drills/sandbox")
        return try Profile(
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
            full.manifest.addressesInFiles == ["192.168.1.202": "10.77.0.1", "192.168.1.9": "10.77.0.251"])
        #expect(bare.standIns.isEmpty)
        #expect(full.standIns.map(\.component) == ["buckets", "PostgreSQL beside the cluster"])
    }

    @Test func `endpoints are one server only if they have a bucket and its key in common`() throws {
        let buckets =
            #"[https://a.test/one, https://b.test/two, https://c.test/one, {url: "https://d.test/one", accessKey: other}]"#
        let hosts = try load(Self.manifest + "\nbuckets: \(buckets)").plan.wildcards
        let addresses = hosts.keys.sorted().compactMap { hosts[$0] }
        #expect(addresses == ["10.77.0.252", "10.77.0.251", "10.77.0.252", "10.77.0.250"])
    }

    @Test func `one line gives three nodes, with PostgreSQL on the second`() throws {
        let own = "\n  postgres: {hosts: db.home}\nmachines: {pi1: {aliases: pi1.home, memory: 8GiB}}"
        let three = try load((Self.manifest + own).replacing("one-node", with: "three-nodes"))
        #expect(three.plan.machines.map(\.memoryMB) == [8192, 2048, 2048])
        #expect(three.plan.wildcards == ["db.home": "10.77.0.2"])
        #expect(three.standIns.last?.component == "volumes that follow their pods")
    }

    @Test(arguments: [
        ("chart/help.md", true), ("chart/link", true), ("drills/sandbox/authority.pem", true),
        ("CLUSTER_RECOVERY.md", false), ("RECOVERY_MAP.md", false), (".gate/policy.yml", false),
        ("drills/sandbox/faults/wipe.sh", false), ("drills/sandbox/parity.yml", false),
    ])
    func `the saved lab is outdated by any file but the drills' own`(path: String, outdates: Bool) throws {
        let digests = try inProject { top in
            let (files, file) = (FileManager.default, top.appending(path: path))
            try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            return try ["before", "after"].map { text in
                try? files.removeItem(at: file)
                if path.hasSuffix("link") {
                    try files.createSymbolicLink(atPath: file.path, withDestinationPath: text)
                } else {
                    try Data(text.utf8).write(to: file)
                }
                var key = CacheKey()
                try load(Self.manifest, in: top).addDeployedInputs(to: &key)
                return key.digest
            }
        }
        #expect((digests[0] != digests[1]) == outdates)
    }

    @Test func `the saved lab is outdated by an image, a file's mode and the operator's variables`() throws {
        let digests = try inProject { top in
            func digest(writing text: String, to path: String, mode: Int = 0o644, more: String = "") throws
                -> String
            {
                let file = top.appending(path: path)
                try FileManager.default.createDirectory(
                    at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
                try Data(text.utf8).write(to: file)
                try FileManager.default.setAttributes(
                    [.posixPermissions: mode, .modificationDate: Date(timeIntervalSince1970: 1)],
                    ofItemAtPath: file.path)
                var key = CacheKey()
                try load(Self.manifest + more, in: top).addDeployedInputs(to: &key)
                return key.digest
            }
            return [
                try digest(writing: "images/", to: ".gitignore"),
                try digest(writing: "1", to: "drills/sandbox/images/app.tar"),
                try digest(writing: "2", to: "drills/sandbox/images/app.tar"),
                try digest(writing: "true", to: "seed.sh", more: "\noperator: {env: {ROWS: many}}"),
                try digest(writing: "true", to: "seed.sh"),
                try digest(writing: "true", to: "seed.sh", mode: 0o755),
            ]
        }
        #expect(Set(digests).count == digests.count)
    }

    @Test func `old data and manual steps need no other base`() throws {
        let own = try load(Self.manifest + "\nprovision: {run: make}\noperator: {manualSteps: root.yaml}")
        #expect(ProvisioningInputs(of: own).settings == ProvisioningInputs(of: try load()).settings)
        #expect(own.afterDeployment.map(\.script) == ["make"] && own.provisioners.count == 1)
    }

    @Test(arguments: [
        ("buckets: s3://copies", "", "profile.yml:7: buckets: expected an endpoint and a bucket's name"),
        ("buckets: https://pi1.home/copies", "", "profile.yml:7: buckets: `pi1.home` leads to a machine"),
        ("  postgres: {hosts: 'db:5432'}", "", "profile.yml:7: gitops.postgres.hosts: expected a host name"),
        ("image: {user: me}", "", "profile.yml:7: image: the base `one-node` builds the machines"),
        (
            "machines: {pi2: {}}", "",
            "profile.yml:7: machines.pi2: the base `one-node` has only pi1; for pi2 and pi3, write `base: three-nodes`"
        ),
        (
            "drills: {Lost: {cases: [{name: a, inject: {use: longhorn.delete-objects}}]}}", "",
            "profile.yml:7: drills.Lost.cases.inject.use: the base `one-node` has no Longhorn"
        ),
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
