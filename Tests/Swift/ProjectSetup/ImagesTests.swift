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

/// The key `images`: what `init` writes there, and what a build gets.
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
        (
            ["clones/store/Dockerfile", "clones/store/Dockerfile.alpine", "clones/store/tests/Dockerfile"],
            "clones/store"
        ),
        (["apps/shop/Containerfile", "apps/mail/Containerfile"], "apps/shop"),
    ])
    func `the usual Dockerfile in a place of the image's name builds it`(paths: [String], context: String) {
        #expect(draft(paths).manifest.last == "  git.acme.test/acme/shop: \(context)")
        #expect(draft(paths).questions.isEmpty)
    }

    @Test(arguments: [
        ["clones/store/a/Dockerfile", "clones/store/b/Dockerfile"], ["shop.Dockerfile"], ["Dockerfile"],
        ["shop/Dockerfile", "clones/store/Dockerfile"], ["shop/Dockerfile", "shop/Dockerfile.slim"],
    ])
    func `any other match is a question`(paths: [String]) {
        let draft = draft(paths, images: ["git.acme.test/acme/shop:1-slim"])
        #expect(draft.manifest.isEmpty)
        #expect(draft.questions.first?.contains("whether \(paths[0]) ") == true)
    }

    @Test func `the Dockerfile of another image is not taken`() {
        let names = ["git.acme.test/acme/shop:1", "git.acme.test/acme/mail:1"]
        let draft = draft(["clones/store/mail/Dockerfile"], images: names)
        #expect(draft.manifest.dropFirst(2) == ["  git.acme.test/acme/mail: clones/store/mail"])
    }

    @Test(arguments: [
        ("COPY requirements.txt /tmp\nCOPY . /app", "clones/store"), ("COPY . /app", "clones/store"),
        ("COPY [\"start.sh\", \"/\"]\nCOPY --from=a requirements.txt /", "clones/store/docker"),
        ("COPY package*.json dist ./", "clones/store/web"),
        ("RUN --mount=source=start.sh,target=/s /s", "clones/store/docker"),
    ])
    func `the context is the folder that has the sources`(steps: String, context: String) {
        let paths = ["docker/Dockerfile", "docker/start.sh", "requirements.txt", "web/package.json"]
        let line = draft(paths.map { "clones/store/\($0)" }, text: "FROM a\n\(steps)\n").manifest.last
        let value =
            context.hasSuffix("docker")
            ? context : "{context: \(context), file: clones/store/docker/Dockerfile}"
        #expect(line == "  git.acme.test/acme/shop: \(value)")
    }

    @Test(arguments: [
        (
            "RUN apt-get update && \\\n  python -m pip install .",
            ["deb.debian.org", "files.pythonhosted.org", "pypi.org"]
        ),
        ("RUN <<END\nset -e\n/usr/bin/npm ci\nEND", ["registry.npmjs.org"]),
        ("RUN rm -r /root/.cache/pip x\n# RUN apk add x\nLABEL a=https://a.test/", []),
        (
            "RUN curl https://get.a.test/x http://localhost/\nADD https://b.test/x /",
            ["b.test", "get.a.test"]
        ),
        ("RUN go test\nFROM a\nRUN apk add x", ["dl-cdn.alpinelinux.org"]),
    ])
    func `the downloads are those of the steps that run`(steps: String, hosts: [String]) {
        #expect(draft(["shop/Dockerfile"], text: "FROM a\n\(steps)\n").packageHosts == hosts)
    }

    @Test func `one source is not taken for two tags`() {
        let names = ["git.acme.test/acme/shop:1", "git.acme.test/acme/shop:legacy"]
        #expect(draft(["shop/Dockerfile"], images: names).manifest.isEmpty)
    }

    @Test func `the registries are those of images, and not of stages`() {
        let text =
            "ARG R=quay.io\nFROM --platform=$P rust:1 AS Build\r\nfrom ghcr.io/a/b@sha256:12\nFROM build\nFROM $R/c\n"
            + "FROM $BASE\nFROM unused.test/a\nFROM scratch\n"
            + (1...4).map { "COPY --from=\($0) a b\n" }.joined()
        #expect(draft(["shop/Dockerfile"], text: text).registries == ["docker.io", "ghcr.io", "quay.io"])
    }

    @Test(arguments: [
        (["SECRET_KEY", "password"], [64, 8]), (["access-key", "secret-key"], [8, 8]),
        (["secret-password"], [8]), (["id", "secret"], [8, 8]),
    ])
    func `only a key that an app signs with gets a long stand-in`(keys: [String], lengths: [Int]) {
        #expect(keys.map { GitOpsDraft.standIn(for: $0, among: keys).count } == lengths)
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
        let said = String(describing: error!)
        #expect(said.hasPrefix("profile.yml:5") && said.contains(words), "\(said)")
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
}
