import Evidence
import Foundation
import StrictYAML
import Testing

/// The shop with its pages in a second repository, both cloned from a server; the pages are on the branch `change`.
struct SplitShop {
    let shop: ShopSite
    var scratch: String { shop.site.program.scratch }
    var project: String { shop.site.repository }
    var pages: String { "\(scratch)/pages" }
    /// The server's copy of the pages.
    var server: String { "\(scratch)/server/acme/pages.git" }
    /// The operator's `drillctl`, in the pages.
    var program: Program

    /// Makes both repositories as `init --package` leaves them; `edit` changes the project's files.
    init(_ edit: (inout [String: String]) -> Void = { _ in }) async throws {
        shop = try ShopSite {
            $0[ShopSite.manifest]?.replace("provision:\n", with: "provision:\n  - git: {from: ../pages}\n")
            $0[".gate/rules.yml"]? += "  - {paths: ['clones/pages/**'], classes: [ansible], why: the pages}\n"
            edit(&$0)
        }
        program = shop.site.program
        program.folder = "\(program.scratch)/pages"
        program.environment["DRILL_KEY"] = "\(program.scratch)/key"
        for role in ["AUTHOR", "COMMITTER"] {
            program.environment.merge(["GIT_\(role)_NAME": "t", "GIT_\(role)_EMAIL": "t@t"]) { $1 }
        }
        try await sh(
            """
            git init --quiet --initial-branch=main ../pages && git branch --move main
            echo Welcome >../pages/index.html
            for name in checkout pages; do
                git init --quiet --bare --initial-branch=main ../server/acme/$name.git
                git -C ../$name remote add origin \(scratch)/server/acme/$name.git
            done
            git push --quiet origin main && git -C ../pages commit --quiet --allow-empty --message m
            \(program.path) init --package https://example.org/gate.deb --sha256 \(String(repeating: "a", count: 64))
            for name in checkout pages; do
                git -C ../$name add --all && git -C ../$name commit --quiet --message m
                git -C ../$name push --quiet origin main
            done
            git -C ../pages switch --quiet --create change
            git -C ../pages config push.default current
            """, in: project)
    }

    /// Runs commands that must succeed, by default in the pages, and returns what they print.
    @discardableResult
    func sh(_ script: String, in folder: String? = nil) async throws -> String {
        var shell = program
        (shell.path, shell.folder) = ("/bin/bash", folder ?? pages)
        let ended = try await shell.run(["-eo", "pipefail", "-c", script])
        try #require(ended.exit == 0, "\(script): \(ended)")
        return ended.out
    }

    /// Adds a line to a file, and commits that.
    func edit(_ path: String = "index.html", in folder: String? = nil) async throws {
        try await sh("echo '# more' >>\(path) && git add --all && git commit --quiet --message m", in: folder)
    }

    /// Expects an exit status of `drillctl gate`, and all these words among what it prints.
    @discardableResult
    func expectGate(
        _ options: String..., in folder: String? = nil, exits status: Int32, saying words: String...,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        var program = program
        program.folder = folder ?? pages
        let ended = try await program.run(["gate"] + options)
        let said = ended.out + ended.err
        #expect(
            ended.exit == status && words.allSatisfy(said.contains), "\(ended)",
            sourceLocation: sourceLocation)
        return said
    }

    /// Runs the pages' own workflow on what the server has of `change`, and expects its result and its summary's words.
    func expectCI(passes: Bool, saying words: String..., sourceLocation: SourceLocation = #_sourceLocation)
        async throws
    {
        try await sh("git update-ref refs/pull/7/head change", in: server)
        let context = [
            "github.server_url": "file://\(scratch)/server", "secrets.GATE_TOKEN || github.token": "none",
            "github.event.pull_request.number": "7", "github.event.pull_request.base.ref": "main",
            "github.event.pull_request.head.sha": String(
                try await sh("git rev-parse change", in: server).dropLast()),
        ]
        let text = try await sh("git show main:.gitea/workflows/gate.yml", in: server)
        let workflow = try YAMLNode(parsing: text, file: "gate.yml").anyMapping()
        let job = "\(scratch)/job-\(UUID().uuidString)"
        try FileManager.default.createDirectory(atPath: job, withIntermediateDirectories: true)
        var shell = shop.site.program
        (shell.path, shell.folder) = ("/bin/bash", job)
        shell.environment.merge(try workflow.require("env").stringsByKey()) { $1 }
        shell.environment.merge([
            "DRILL_EVIDENCE": "", "GITHUB_STEP_SUMMARY": "\(job)/summary.md",
            "PATH": "\(URL(filePath: program.path).deletingLastPathComponent().path):/usr/bin:/bin",
        ]) { $1 }
        var passed = true
        let steps = try workflow.require("jobs").anyMapping().require("gate").anyMapping().require("steps")
            .list()
        for step in try steps.map({ try $0.anyMapping() }) where passed || step["if"] != nil {
            guard try step["name"]?.string() != "Install the gate" else { continue }
            var own = shell
            for (name, value) in try step["env"]?.stringsByKey() ?? [:] {
                let filled = try #require(context[String(value.dropFirst(4).dropLast(3))], "\(value)")
                own.environment[name] = filled
            }
            if try await own.run(["-eo", "pipefail", "-c", step.require("run").string()]).exit != 0 {
                passed = false
            }
        }
        let summary = try String(contentsOfFile: "\(job)/summary.md", encoding: .utf8)
        #expect(
            passed == passes && words.allSatisfy(summary.contains), "\(summary)",
            sourceLocation: sourceLocation)
    }
}
