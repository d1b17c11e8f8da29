import Basics
import Foundation
import StrictYAML

/// The workflows of a repository for GitHub, Gitea or Forgejo Actions.
///
/// No gate can stop a job that runs before the merge, so such a job must not change production.
package struct Workflows {
    package static let folders = [".forgejo/workflows", ".gitea/workflows", ".github/workflows"]

    private let paths: [String]
    private let repository: String
    private let read: (String) -> String?

    /// Finds the workflows among the files of a repository; `read` returns the text of a file.
    package init(among paths: [String], in repository: String, reading read: @escaping (String) -> String?) {
        // Gitea also runs the workflows in subfolders.
        self.paths = paths.filter { path in
            (path.hasSuffix(".yml") || path.hasSuffix(".yaml")) && Self.folders.contains(where: path.isInside)
        }.sorted()
        self.repository = repository
        self.read = read
    }

    /// Finds the workflows of a working tree.
    package init(in repository: String) {
        let paths = Self.folders.flatMap { folder in
            let names = try? FileManager.default.subpathsOfDirectory(atPath: "\(repository)/\(folder)")
            return (names ?? []).map { "\(folder)/\($0)" }
        }
        self.init(among: paths, in: repository) { try? TextFile("\(repository)/\($0)").text() }
    }

    /// Explains each workflow that may change production before a merge, except those with the paths in `granted`.
    package func objections(besides granted: Set<String> = []) -> [String] {
        guard !paths.isEmpty else { return [] }
        let base = (try? Branches(in: repository))?.nameOfBase ?? "main"
        return paths.filter { !granted.contains($0) }.compactMap { path in
            guard let workflow = document(path) else { return nil }
            for event in EarlyEvent.all(in: workflow, base: base) {
                var seen: Set = [path]
                guard let (step, command) = applyingStep(in: workflow, on: event, seen: &seen) else {
                    continue
                }
                let caller = step.file == path ? "" : " of \(path)"
                return
                    "\(step.file):\(step.line): `\(command)` runs on \(event.name)\(caller), so it may change "
                    + "production before the merge; start it only with `on: {push: {branches: [\(base)]}}`, or if it "
                    + "cannot reach production, add a grant with `component: \(path)` to .gate/policy.yml"
            }
            return nil
        }
    }

    private func document(_ path: String) -> YAMLMapping? {
        read(path).flatMap { try? YAMLNode(parsing: $0, file: path, isForeign: true).anyMapping() }
    }

    /// The first step that applies something, also in a workflow or an action of this repository that is called.
    private func applyingStep(in file: YAMLMapping, on event: EarlyEvent, seen: inout Set<String>)
        -> (step: YAMLNode, command: String)?
    {
        let ofAction = [try? file["runs"]?.anyMapping()].compactMap(\.self)
        for job in jobs(of: file, runningOn: event) + ofAction {
            let steps = (job["steps"]?.oneOrMany() ?? []).compactMap { try? $0.anyMapping() }
            var script = JobScript()
            for step in [job] + steps where event.passes(step["if"]) {
                if let command = script.applyingCommand(of: step) { return (step.node, command) }
                for path in calledFiles(of: step) where seen.insert(path).inserted {
                    guard let called = document(path) else { continue }
                    if let found = applyingStep(in: called, on: event, seen: &seen) { return found }
                }
            }
        }
        return nil
    }

    /// A job is skipped if its condition is false, or if it needs a job that is skipped.
    private func jobs(of workflow: YAMLMapping, runningOn event: EarlyEvent) -> [YAMLMapping] {
        var skipped: Set<String> = []
        return ((try? workflow["jobs"]?.entries()) ?? []).compactMap { entry in
            guard let job = try? entry.value.anyMapping() else { return nil }
            let condition = (try? job["if"]?.string()) ?? ""
            let ignoresNeeds = ["always(", "cancelled(", "failure("].contains { condition.contains($0) }
            let lacksNeed = !ignoresNeeds && !skipped.isDisjoint(with: job["needs"]?.texts ?? [])
            if event.passes(job["if"]), !lacksNeed { return job }
            skipped.insert(entry.key)
            return nil
        }
    }

    private func calledFiles(of step: YAMLMapping) -> [String] {
        guard let target = try? step["uses"]?.string(), target.hasPrefix("./") else { return [] }
        let path = String(target.dropFirst(2))
        return paths.contains(path) ? [path] : ["\(path)/action.yml", "\(path)/action.yaml"]
    }
}

extension YAMLNode {
    /// The strings of a list, or the single string that a workflow may have in place of a list.
    var texts: [String] { oneOrMany().compactMap { try? $0.string() } }
}
