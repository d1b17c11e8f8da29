import Evidence
import Foundation
import StrictYAML
import Testing

/// Runs the shell steps of the workflows in `docs/ci` on local repositories, with the real gate.
///
/// A clone stands in for `actions/checkout`, and the built `drill-gate` for the step that builds it.
@Suite struct CIExampleTests {
    private static let examples = ["github-gate.yml", "gitea-gate.yml"]
    private let place: DrilledSite
    private var site: GateSite { place.site }

    /// The change is drilled, and the base has gained a commit since the change left it.
    init() throws {
        place = try DrilledSite()
        try site.git("branch", "change")
        try site.git("checkout", "--quiet", "-b", "trunk", "base")
        try site.commit(["unknown-to-the-rules": "newer than the change\n"])
        try site.git("checkout", "--quiet", "change")
    }

    private func job(_ example: String) throws -> YAMLNode {
        let workflow = try YAMLNode(contentsOf: "\(Program.checkout)/docs/ci/\(example)")
        #expect(try workflow.at("defaults", "run", "shell")?.string() == "bash")
        return try #require(try workflow.at("jobs", "gate"))
    }

    /// Runs the job for the commit that is checked out.
    private func run(_ example: String) async throws -> (passed: Bool, summary: String) {
        let scratch = site.program.scratch
        let key = try SigningKey(contentsOf: "\(scratch)/keys/operator")
        let context = [
            "github.event.pull_request.base.ref": "trunk", "github.event.repository.default_branch": "trunk",
            "github.event.pull_request.head.sha": try site.git("rev-parse", "HEAD"),
            "vars.EVIDENCE_URL": "file://\(scratch)/evidence.tgz", "vars.GATE_DECIDED": "",
            "vars.EVIDENCE_HEAD": try ChainHead(of: place.evidence, signedBy: key).json(),
        ]
        func expanded(_ node: YAMLNode?) throws -> String {
            let text = try #require(node).string()
            guard let name = text.wholeMatch(of: /\$\{\{ (\S+) \}\}/)?.1 else { return text }
            return try #require(context[String(name)], "\(text)")
        }
        var shell = site.program
        (shell.path, shell.folder) = ("/bin/bash", scratch)
        shell.environment["GIT_CONFIG_GLOBAL"] = "\(scratch)/gitconfig"
        shell.environment["GITHUB_STEP_SUMMARY"] = "\(scratch)/summary.md"
        try #require(try await shell.run(["-c", "tar czf evidence.tgz evidence && mkdir job"]).exit == 0)
        shell.folder = "\(scratch)/job"
        var passed = true
        for step in try #require(try job(example).at("steps")).list() {
            guard try passed || step.at("if")?.string() == "always()" else { continue }
            var script = try step.at("run")?.string() ?? ""
            if let inputs = try step.at("with") {
                let (path, ref) = (try expanded(inputs.at("path")), try expanded(inputs.at("ref")))
                script =
                    "git clone --quiet \(site.repository) \(path) && git -C \(path) checkout --quiet \(ref)"
            } else if script.hasPrefix("swift build") {
                script =
                    "mkdir -p base/.build/release && ln -s \(Program.path(of: "drill-gate")) base/.build/release"
            } else if script.hasPrefix("apt-get") {
                continue
            }
            var own = shell
            for entry in try step.at("env")?.entries() ?? [] {
                own.environment[entry.key] = try expanded(entry.value)
            }
            if try await own.run(["-eo", "pipefail", "-c", script]).exit != 0 { passed = false }
        }
        return (passed, try String(contentsOfFile: "\(scratch)/summary.md", encoding: .utf8))
    }

    @Test(arguments: examples)
    func `accepts a drilled change though the base has moved on`(example: String) async throws {
        let (passed, summary) = try await run(example)
        #expect(passed)
        #expect(
            summary.hasPrefix("## Promotion gate\n\n    accepted: VaultSeal has passed\n"),
            "\(summary)")
    }

    @Test(arguments: examples)
    func `judges the newest push, and fails with the refusal in the summary`(example: String) async throws {
        try site.commit(["Fixtures/cluster/plays/vault.yml": "- hosts: never drilled\n"])
        let (passed, summary) = try await run(example)
        #expect(!passed)
        #expect(
            summary.contains("    refused: ") && summary.contains("these changed: the profile's files"),
            "\(summary)")
    }

    @Test(arguments: examples)
    func `fails with a merge conflict in the summary`(example: String) async throws {
        try site.commit(["unknown-to-the-rules": "something else\n"])
        let (passed, summary) = try await run(example)
        #expect(!passed && summary.contains("    CONFLICT"), "\(summary)")
    }

    /// Gitea marks the check of a workflow that a filter has left out as skipped, and that counts as a success.
    @Test(arguments: examples + ["gate.yml"], [("main", true), ("stacked", false)])
    func `runs for each pull request, and fails for another base`(example: String, base: (String, Bool))
        async throws
    {
        let workflow = try YAMLNode(contentsOf: "\(Program.checkout)/docs/ci/\(example)")
        let event = try #require(try workflow.at("on", "pull_request_target"))
        #expect(try event.entries().map(\.key) == ["types"])
        #expect(try event.at("types")?.oneOrMany().map { try $0.string() }.contains("edited") == true)
        let step = try #require(try job(example).at("steps")).list()[0]
        #expect(try job(example).at("if") == nil && step.at("if") == nil)
        var shell = site.program
        (shell.path, shell.folder) = ("/bin/bash", site.program.scratch)
        shell.environment.merge(["BRANCH": "main", "BASE": base.0]) { $1 }
        let ended = try await shell.run(["-eo", "pipefail", "-c", try #require(try step.at("run")).string()])
        #expect((ended.exit == 0) == base.1 && ended.out.hasPrefix("refused: ") != base.1, "\(ended)")
    }

    @Test(arguments: examples)
    func `takes forks, and builds with the README's Swift`(example: String) throws {
        let steps = try #require(try job(example).at("steps")).list()
        let change = try #require(try steps.first { try $0.at("with", "path")?.string() == "change" })
        #expect(try change.at("with", "allow-unsafe-pr-checkout")?.bool() == true)
        #expect(try change.at("with", "fetch-depth")?.int() == 0)
        let readme = try String(contentsOfFile: "\(Program.checkout)/README.md", encoding: .utf8)
        let versions = readme.matches(of: /\b6\.\d+\b/).map { "swift:\($0.0)" }
        #expect(versions.contains(try #require(try job(example).at("container")).string()))
    }
}

extension YAMLNode {
    /// The value below these keys; nil if one of them is missing.
    fileprivate func at(_ keys: String...) throws -> YAMLNode? {
        try keys.reduce(Optional(self)) { node, key in try node?.entries().first { $0.key == key }?.value }
    }
}
