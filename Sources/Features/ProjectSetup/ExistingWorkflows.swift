import Basics
import Foundation
import StrictYAML

/// What the user must know about the workflows that a repository already has.
struct ExistingWorkflows {
    let folder: String
    let forge: Forge

    /// One warning for each finding; it begins with a path in the repository.
    var warnings: [String] {
        guard let used = forge.workflowFolders.first else { return [] }
        let names = ((try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(used)")) ?? [])
            .sorted()
        if names == ["gate.yml"], let hidden = forge.workflowFolders.dropFirst().first {
            return [
                "\(used)/gate.yml switches off the workflows in \(hidden), because \(forge.name) reads only one folder; move it there"
            ]
        }
        return names.filter { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") }.compactMap { name in
            guard let workflow = read("\(used)/\(name)"), let event = eventBeforeMerge(in: workflow),
                let step = applyingStep(in: workflow)
            else { return nil }
            return "\(used)/\(name) runs `\(step)` on \(event), so it may change production before a merge. "
                + "No gate can stop that: run it only on a push to \(forge.branch)"
        }
    }

    private func read(_ path: String) -> YAMLMapping? {
        try? YAMLNode(contentsOf: "\(folder)/\(path)", name: path).anyMapping()
    }

    /// The first event that starts a workflow for a change which is not merged.
    private func eventBeforeMerge(in workflow: YAMLMapping) -> String? {
        guard let events = workflow["on"] else { return nil }
        let names = (try? events.entries().map(\.key)) ?? events.texts
        return names.first { event in
            let filter = try? events.anyMapping()[event]?.anyMapping()
            switch event {
            case "pull_request", "pull_request_target":
                return filter?["types"]?.texts != ["closed"]
            case "push":
                guard let branches = filter?["branches"]?.texts else {
                    return filter?["tags"] == nil || filter?["branches-ignore"] != nil
                }
                return !Set(branches).isSubset(of: [forge.branch, "main", "master"])
            default: return false
            }
        }
    }

    /// The first command or action that applies something, also in a workflow of this repository that a job calls.
    private func applyingStep(in workflow: YAMLMapping, depth: Int = 0) -> String? {
        for job in beforeMerge((try? workflow["jobs"]?.entries().map(\.value)) ?? []) {
            if depth < 4, let path = try? job["uses"]?.string(), path.hasPrefix("./"),
                let called = read(path),
                let step = applyingStep(in: called, depth: depth + 1)
            {
                return step
            }
            for step in beforeMerge(job["steps"]?.oneOrMany() ?? []) {
                if let text = try? (step["run"] ?? step["uses"])?.string(),
                    let found = Self.applying(in: text)
                {
                    return found
                }
            }
        }
        return nil
    }

    /// The jobs or steps that may run before a merge, because their `if` does not clearly limit them to the base branch.
    private func beforeMerge(_ nodes: [YAMLNode]) -> [YAMLMapping] {
        let guards = [".ref=='refs/heads/\(forge.branch)'", ".ref_name=='\(forge.branch)'", ".merged==true"]
        return nodes.compactMap { try? $0.anyMapping() }.filter { keys in
            let condition = ((try? keys["if"]?.string()) ?? "").filter { !$0.isWhitespace }
            return condition.contains("||") || !guards.contains { condition.contains($0) }
        }
    }

    private static func applying(in script: String) -> String? {
        let command =
            #/
            (?:tofu|terraform|terragrunt) (?:\s+(?:-\S+|run-all))* [\s-]+ (?:apply|destroy) | ansible-playbook | pulumi\s+up
            | kubectl\s (?:.*\s)? (?:apply|delete|patch|replace) | helm(?:file)?\s (?!plugin) (?:.*\s)? (?:install|upgrade|apply|sync)
            | argocd\s+app\s+sync | (?:vault|bao)\s+ (?:policy\s+)? write
            /#
        return script.replacing("\\\n", with: " ").split(whereSeparator: \.isNewline)
            .filter { !$0.contains(/^\s*#|--(?:dry-run|check|syntax-check|list-)/) }
            .compactMap { $0.firstMatch(of: command).map { String($0.output) } }.first
    }
}

extension YAMLNode {
    /// The strings of a list, or the single string that a workflow may have in place of a list.
    fileprivate var texts: [String] { oneOrMany().compactMap { try? $0.string() } }
}
