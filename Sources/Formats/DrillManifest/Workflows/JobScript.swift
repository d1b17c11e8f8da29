import Basics
import Foundation
import StrictYAML

/// Reads the steps of one job in their order, and finds the commands that apply something to a server.
struct JobScript {
    /// The programs that apply something, each with the subcommands that do so; none if it always does.
    private static let applying: [String: Set<String>] = [
        "tofu": ["apply", "destroy"], "terraform": ["apply", "destroy"], "terragrunt": ["apply", "destroy"],
        "pulumi": ["up", "destroy"], "ansible-playbook": [], "vault": ["write"], "bao": ["write"],
        "kubectl": ["apply", "delete", "patch", "replace"], "helm": ["install", "upgrade", "uninstall"],
        "helmfile": ["apply", "sync", "destroy"], "argocd": ["sync"],
    ]
    private static let clientsOfCluster: Set = ["kubectl", "helm", "helmfile", "argocd"]
    private static let clusterStarts = [
        "kind create cluster", "k3d cluster create", "minikube start", "kind-action", "k3d-action",
        "setup-minikube",
    ]
    /// With one of these words, a command only looks, logs in, or changes the runner.
    private static let harmlessWords: Set = [
        "--dry-run", "--dry-run=client", "--dry-run=server", "--dry-run=true", "--check", "--syntax-check",
        "-C", "--list-hosts", "--list-tags", "--list-tasks", "--version", "--help",
    ]

    /// Whether the job has started a cluster for its tests, which its later commands then use.
    private var hasOwnCluster = false

    /// The first command of a step that applies something, such as `tofu apply`.
    mutating func applyingCommand(of step: YAMLMapping) -> String? {
        for words in Self.commands(of: step) {
            let line = words.joined(separator: " ")
            hasOwnCluster = hasOwnCluster || Self.clusterStarts.contains { line.contains($0) }
            if let command = applyingCommand(words) { return command }
        }
        return nil
    }

    private func applyingCommand(_ words: [String]) -> String? {
        guard !["echo", "printf", "which"].contains(words.first) else { return nil }
        // The program may follow `sudo`, `docker run` or a variable, and may have a path.
        let names = words.map(\.fileName)
        guard let start = names.firstIndex(where: Self.applying.keys.contains) else { return nil }
        let program = names[start]
        let arguments = words[(start + 1)...]
        if hasOwnCluster, Self.clientsOfCluster.contains(program) { return nil }
        let isHarmless = arguments.contains { word in
            Self.harmlessWords.contains(word) || (word.hasPrefix("auth/") && word.hasSuffix("/login"))
        }
        let isHelmPlugin = program == "helm" && ["plugin", "diff"].contains(arguments.first)
        guard !isHarmless, !isHelmPlugin, let subcommands = Self.applying[program] else { return nil }
        if subcommands.isEmpty { return program }
        return arguments.first(where: subcommands.contains).map { "\(program) \($0)" }
    }

    /// The words of each command; an action such as `dflook/terraform-apply` counts as one, with its inputs.
    private static func commands(of step: YAMLMapping) -> [[String]] {
        if let action = try? step["uses"]?.string() {
            let inputs = ((try? step["with"]?.entries()) ?? []).flatMap(\.value.texts).flatMap(words)
            let name = String(action.prefix { $0 != "@" }).fileName
            if name.contains("ansible-playbook") { return [["ansible-playbook"] + inputs] }
            return [[name], name.split(separator: "-").map(String.init) + inputs]
        }
        let script = ((try? step["run"]?.string()) ?? "").replacing("\\\n", with: " ")
        return script.split(whereSeparator: \.isNewline).flatMap { line in
            let code = (" " + line).components(separatedBy: " #")[0]
            // An expression of Actions may contain the same signs as the shell.
            return code.replacing(/\$\{\{[^{}]*\}\}/, with: "value").split(whereSeparator: "&|;".contains)
                .map { words(in: String($0)) }
        }
    }

    private static func words(in text: String) -> [String] {
        text.split { $0.isWhitespace || "\"'()`".contains($0) }.map(String.init)
    }
}
