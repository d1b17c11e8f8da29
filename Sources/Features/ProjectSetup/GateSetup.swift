import Boundary
package import DrillManifest
import Evidence
import Foundation
import StrictYAML

/// Gives a project what its gate needs in CI: a key, and in each repository of the lab a workflow.
package struct GateSetup {
    /// The Debian package that the workflow installs.
    package struct Package: Sendable {
        let url: String
        let sha256: String

        /// - Throws: `DrillError` if `url` is not an HTTP(S) URL, or `sha256` is not a SHA-256 digest.
        package init(url: String, sha256: String) throws {
            // The URL is written into a workflow without escaping, so allow only harmless characters.
            guard url.wholeMatch(of: /https?:\/\/[\w.~:\/?@&=+%,-]+/) != nil else {
                throw DrillError(
                    "`\(url)` is not a URL", next: "name the Debian package by its http or https URL")
            }
            guard sha256.wholeMatch(of: /[0-9a-f]{64}/) != nil else {
                throw DrillError(
                    "`\(sha256)` is not a SHA-256 digest",
                    next: "give the 64 hexadecimal digits that `sha256sum` prints")
            }
            self.url = url
            self.sha256 = sha256
        }
    }

    private let project: Checkout
    /// What has been done so far.
    package private(set) var result = NewProject.Result()

    package init(of project: Checkout) { self.project = project }

    /// Makes the project trust the key at a path, and creates that key if needed; does nothing if a key is already trusted.
    package mutating func addKey(at path: String) throws {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(project.path)/.gate/keys")) ?? []
        guard !names.contains(where: { $0.hasSuffix(".pub") }) else { return }
        if !FileManager.default.fileExists(atPath: path) {
            _ = try SigningKey.create(at: path)
            result.notes.append(
                "your new key \(path) signs evidence and approvals; keep a copy in a safe place")
        }
        try write(SigningKey(contentsOf: path).publicKey.pem, to: ".gate/keys/operator.pub", in: project.path)
    }

    /// Links each clone that belongs to no project yet to this project, so that all commands work in the clone too.
    package mutating func linkClones() throws {
        if HostFiles.text("\(project.path)/\(ProjectLink.file)") != nil {
            result.notes.append("\(ProjectLink.file) names another project; remove it to use this one")
        }
        // `drillctl validate` reports a manifest that cannot be read.
        let unlinked = ((try? clones()) ?? []).filter { folder in
            Checkout(path: folder).kind != .repository
                && HostFiles.text("\(folder)/\(ProjectLink.file)") == nil
        }
        guard !unlinked.isEmpty else { return }
        for folder in unlinked { try writeLink(in: folder) }
        result.notes.append(
            "with \(ProjectLink.file), drillctl works in each of these repositories; for the gate, commit it to their base branches"
        )
    }

    private mutating func writeLink(in clone: String) throws {
        try write(
            "# The project whose drills and rules judge this repository.\nproject: '\(Self.path(of: project.path, from: clone))'\n",
            to: ProjectLink.file, in: clone)
    }

    /// Says how to get the workflow, if the project has a forge and no workflow yet, and warns of its other workflows.
    package mutating func offerWorkflow() {
        guard let forge = Forge(of: project.path) else { return }
        warnOfWorkflows(in: project.path, on: forge)
        guard HostFiles.text("\(project.path)/\(forge.workflow)") == nil else { return }
        result.notes.append(
            "for the gate in \(forge.name) Actions: drillctl init --package URL --sha256 DIGEST")
    }

    /// Writes the workflow into the project and into each clone that it seeds, and links those clones to the project.
    package mutating func addWorkflows(installing package: Package) throws {
        let folders = try [project.path] + clones()
        let repositories = try folders.map { folder in
            guard let forge = Forge(of: folder) else {
                throw DrillError(
                    "\(folder) has no remote on Gitea or GitHub",
                    next:
                        "add it with `git remote add origin URL`; for another CI, see docs/guides/07-gate.md")
            }
            let name = URL(filePath: folder).lastPathComponent
            guard name.wholeMatch(of: /[\w.-]+/) != nil else {
                throw DrillError(
                    "a workflow cannot name \(folder)", next: "rename it with letters, digits and hyphens")
            }
            return (folder: folder, forge: forge, entry: "\(name)=\(forge.path)")
        }
        let template = try String(contentsOfFile: "\(Installation.folder)/docs/ci/gate.yml", encoding: .utf8)
        for (folder, forge, entry) in repositories {
            warnOfWorkflows(in: folder, on: forge)
            let isArm = forge.name == "GitHub" && package.url.contains(/arm64|aarch64/)
            let values = [
                "runs-on": isArm ? "ubuntu-24.04-arm" : "ubuntu-latest",
                "BRANCH": "'\(forge.branch)'", "PACKAGE": "'\(package.url)'",
                "SHA256": "'\(package.sha256)'",
                "REPOSITORIES": ([entry] + repositories.map(\.entry).filter { $0 != entry }).joined(
                    separator: " "),
            ]
            let text = template.replacing(/(?m)^( +)([\w-]+): .*$/) { line in
                values[String(line.2)].map { "\(line.1)\(line.2): \($0)" } ?? String(line.0)
            }
            try write(text, to: forge.workflow, in: folder)
            if folder != project.path { try writeLink(in: folder) }
        }
        result.notes.append(
            "commit these to each base branch; then have the server require the check `gate` there, "
                + "and protect the branch drill-evidence against force pushes and deletion")
        result.notes.append("the package must be built for the processor of the runner, amd64 or arm64")
        result.notes.append(
            repositories[0].forge.name == "GitHub"
                ? "in a public repository, GitHub runs the workflow only if an Actions policy allows `pull_request_target`"
                : "if your server has a private CA, put its certificate into the Actions variable GATE_CA")
    }

    /// The folders of the project and of its clones, each with the prefix of its paths in messages.
    package var repositories: [(folder: String, place: String)] {
        ([project.path] + ((try? clones()) ?? [])).distinct.map { ($0, place(of: $0)) }
    }

    private func place(of folder: String) -> String {
        folder == project.path ? "" : Self.path(of: folder, from: project.path) + "/"
    }

    private mutating func warnOfWorkflows(in folder: String, on forge: Forge) {
        let place = place(of: folder)
        let hidden = [forge.warningOfHiddenWorkflows(in: folder)].compactMap(\.self)
        result.notes += (hidden + Workflows(in: folder).objections()).map { "warning: \(place)\($0)" }
    }

    /// The folders of the clones that any profile seeds.
    private func clones() throws -> [String] {
        try project.profileNames.flatMap { name in
            let folder = try project.folder(ofProfile: name)
            let manifest = try ProfileManifest(
                folder: folder, name: project.relativePath(of: "\(folder)/\(ProfileManifest.fileName)"))
            return try manifest.files.withClones(of: manifest, original: nil, copies: [:]).clones.map {
                try WorkingTree.top(around: SeededClone.repository($0.seed.from, from: manifest.files.folder))
            }
        }.distinct
    }

    private mutating func write(_ text: String, to path: String, in folder: String) throws {
        let file = URL(filePath: "\(folder)/\(path)")
        let shown = Self.path(of: file.path, from: project.path)
        if let there = HostFiles.text(file.path) {
            if there != text {
                result.notes.append("\(shown) was not changed; remove it to generate it again")
            }
            return
        }
        try FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: file, options: .withoutOverwriting)
        result.written.append(shown)
    }

    private static func path(of target: String, from folder: String) -> String {
        let to = target.split(separator: "/")
        let from = folder.split(separator: "/")
        let shared = zip(to, from).prefix { $0 == $1 }.count
        return (from.dropFirst(shared).map { _ in ".." } + to.dropFirst(shared)).joined(separator: "/")
    }
}
