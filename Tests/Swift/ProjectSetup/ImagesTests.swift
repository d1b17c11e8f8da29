import Basics
import DrillEngine
import DrillManifest
import Evidence
import Foundation
import Machines
import Testing

@testable import Apply
@testable import DrillLab
@testable import ProjectSetup
@testable import Provisioning

/// The key `images`: what `init` writes there, what a build gets, and what its failure says.
struct ImagesTests {
    private func draft(_ paths: [String], images: [String] = ["git.acme.test/acme/shop:1"], text: String = "")
        -> ImagesDraft
    {
        let repositories = [
            "https://git.acme.test/acme/fleet": ".", "git@git.acme.test:acme/shop.git": "clones/store",
        ]
        return ImagesDraft(of: images, among: Dockerfiles(among: paths, repositories: repositories)) { _ in
            text
        }
    }

    @Test(arguments: [
        (["clones/store/Dockerfile", "clones/store/.devcontainer/Dockerfile", "Dockerfile"], "clones/store"),
        (["apps/shop/Containerfile", "apps/mail/Containerfile"], "apps/shop"),
    ])
    func `the only Dockerfile in a place of the image's name builds it`(paths: [String], context: String) {
        #expect(draft(paths).manifest.last == "  git.acme.test/acme/shop: \(context)")
        #expect(draft(paths).questions.isEmpty)
    }

    @Test(arguments: [
        ["clones/store/Dockerfile", "clones/store/Dockerfile.alpine"], ["clones/store/docker/Dockerfile"],
        ["shop.Dockerfile"], ["Dockerfile"], ["shop/Dockerfile", "clones/store/Dockerfile"],
    ])
    func `any other match is a question`(paths: [String]) {
        #expect(draft(paths).manifest.isEmpty)
        #expect(draft(paths).questions.first?.contains("file: \(paths[0])}") == true)
    }

    @Test func `one source is not taken for two tags`() {
        let names = ["git.acme.test/acme/shop:1", "git.acme.test/acme/shop:legacy"]
        #expect(draft(["shop/Dockerfile"], images: names).manifest.isEmpty)
    }

    @Test func `the registries are those of images, and not of stages`() {
        let text =
            "FROM --platform=$P rust:1 AS Build\r\nfrom ghcr.io/a/b@sha256:12\nFROM build\nFROM scratch\nFROM $BASE\n"
        #expect(draft(["shop/Dockerfile"], text: text).registries == ["docker.io", "ghcr.io"])
    }

    private func repository(images: String, with files: [String: String] = [:]) throws -> UsersRepository {
        let manifest = """
            schema: 4
            root: ../..
            base: one-node
            gitops: {repositories: {"git@forge.test:me/lab.git": .}, roots: root.yaml}
            images: \(images)
            """
        let usual = [
            "drills/sandbox/profile.yml": manifest, "drills/sandbox/parity.yml": "", "root.yaml": "",
            "Dockerfile": "",
            "app/main.c": "", "app/page.md": "", "chart/Chart.yaml": "",
            "CLUSTER_RECOVERY.md": "Run `ops/restore`.",
        ]
        return try UsersRepository(usual.merging(files) { $1 })
    }

    @Test(arguments: [
        ("{shop: ap}", "`ap` does not exist; did you mean `app`?"),
        ("{shop: app}", "this folder has no Dockerfile"),
        ("{shop: Dockerfile}", "is no folder"), ("{Shop: .}", "expected an image's name"),
        ("{shop: ., 'docker.io/library/shop:1': .}", "names this image too"),
        ("{shop: {context: ., args: {}}}", "args"),
    ])
    func `a wrong entry is named by its line`(images: String, words: String) throws {
        let error = #expect(throws: (any Error).self) { try repository(images: images).profile() }
        #expect("\(error!)".hasPrefix("profile.yml:5") && "\(error!)".contains(words), "\(error!)")
    }

    @Test func `an edit of the drills builds nothing, and a verdict is bound to all that a build gets`()
        throws
    {
        let repository = try repository(images: "{shop: .}")
        func digests() throws -> (image: String, verdict: String?) {
            let profile = try repository.profile()
            return (
                try profile.imageSources[0].key().digest,
                try Checkout(path: repository.path).digests(of: profile).plays
            )
        }
        let first = try digests()
        try repository.shell(
            "echo more >>CLUSTER_RECOVERY.md; echo new >RECOVERY_MAP.md; chmod 600 app/main.c")
        #expect(try digests() == first)
        try repository.write("more", to: "app/page.md")
        #expect(try digests().image != first.image && digests().verdict != first.verdict)
    }

    @Test(arguments: [
        ("README.md", false), ("tests/test_app.py", false), ("Dockerfile", false),
        ("chart/files/banner.txt", true),
        ("other.yaml", true), ("ops/restore", true), ("iac/main.tf", true), ("CLUSTER_RECOVERY.md", true),
    ])
    func `with the same images, only what a chart or a drill may read needs a lab`(
        file: String, needsLab: Bool
    ) throws {
        let repository = try repository(images: "{shop: .}")
        try repository.commit()
        try repository.write("edited", to: file)
        let (checkout, profile) = (Checkout(path: repository.path), try repository.profile())
        let bases = try LabRevisions(of: profile, in: checkout, since: "HEAD", here: nil)
        defer { bases.remove() }
        let environment = try DrillEnvironment(checkout: checkout, profile: profile, provider: NoMachines()) {
            _ in
        }
        let idle = try ProfileChange(of: profile, in: environment, since: bases).idleFiles
        #expect((idle == nil) == needsLab)
        // Production may get a test in a way that the lab does not know.
        #expect(idle?.allSatisfy { ($0.reason != nil) == file.hasPrefix("tests/") } != false)
    }

    @Test(arguments: [
        ("[1/2] STEP 2/3: RUN make", 3), ("[2/2] STEP 2/4: RUN make", 7),
        ("[2/2] STEP 3/4: RUN make     install", 8),
        ("[2/2] STEP 1/4: FROM debian:12", 6),
    ])
    func `a failed step is found in its stage`(step: String, line: Int) {
        let dockerfile =
            "ARG V=12\nFROM gcc AS build\nRUN make\n\n# RUN make\nFROM debian:$V\nrun make\nRUN make \\\n    install\n"
        let output =
            "\(step)\nno rule\nsubprocess exited with status 2\nError: building at STEP \"RUN make\": exit status 2\n"
        let failure = BuildFailure(
            of: "shop", file: "Dockerfile", dockerfile: dockerfile, output: output, log: "", downloads: [])
        #expect(failure.explanation.facts[1].hasPrefix("Dockerfile:\(line): "))
        #expect(failure.explanation.facts.suffix(2) == ["no rule", "exit status 2"])
    }
}
