import Foundation
import Testing

@testable import Evidence

@Suite struct ProfileMaterialsTests {
    private static let files = [
        "Ansible/plugins/guard.py", "Fixtures/cluster/profile.yml", "Fixtures/cluster/hooks/unseal.sh",
        "Fixtures/cluster/gitops/vault/values.yaml", "Fixtures/cluster/CLUSTER_RECOVERY.md",
        "Fixtures/cluster/parity.yml", "Fixtures/cluster/mine/notes",
        "Fixtures/cluster/app/__pycache__/a.pyc",
        "Fixtures/other/profile.yml", "Fixtures/other/plays/site.yml",
    ]
    private let scratch: Scratch

    init() throws {
        scratch = try Scratch()
        for file in Self.files { try write(file, to: file) }
    }

    private func write(_ text: String, to path: String) throws {
        let file = scratch.folder.appending(path: path)
        try Files.makeFolders(file.deletingLastPathComponent())
        try Data(text.utf8).write(to: file)
    }

    private func digests(_ profile: String) throws -> Digests {
        try ProfileMaterials.digests(ofProfile: "Fixtures/\(profile)", in: scratch.folder.path)
    }

    @Test(arguments: [
        ("Fixtures/cluster/profile.yml", true), ("Fixtures/cluster/hooks/unseal.sh", true),
        ("Fixtures/cluster/gitops/vault/values.yaml", true), ("Fixtures/cluster/new/file", true),
        ("Ansible/plugins/guard.py", true), ("Fixtures/cluster/CLUSTER_RECOVERY.md", false),
        ("Fixtures/cluster/mine/notes", false), ("Fixtures/cluster/app/__pycache__/a.pyc", false),
        ("Fixtures/other/plays/site.yml", false), ("Fixtures/cluster-two/profile.yml", false),
    ])
    func `binds a profile to its folder and the collection`(path: String, isBound: Bool)
        throws
    {
        let before = try digests("cluster")
        try write("edited", to: path)
        #expect(try (digests("cluster") != before) == isBound)
        #expect(ProfileMaterials(folder: "Fixtures/cluster").contains(path) == isBound)
    }

    @Test(arguments: ["other", "cluster"])
    func `gives one digest from the disk and from a list of files`(profile: String) throws {
        let materials = ProfileMaterials(folder: "Fixtures/\(profile)")
        let listed = Self.files.filter(materials.contains).map {
            ($0, SourceDigest.of(content: Data($0.utf8)))
        }
        #expect(try digests(profile).plays == SourceDigest.of(Dictionary(uniqueKeysWithValues: listed)))
    }
}
