/// The lines of a runbook that need its owner's computer or his Vault's pod, and what the built-in cluster has for them.
package enum OwnersLines {
    /// An entry of `runbook.values`.
    package struct Value: Sendable, Hashable {
        package let written: String
        /// Nil for a file in the owner's home whose content cannot be told.
        package let here: String?
        package let line: Int
        /// A command that succeeds if a lab has that pod or file after all.
        package let test: String
    }

    private static let vaultKeys = "/safe/cluster-keys.json"

    /// The values that a section still needs, each once.
    package static func values(for section: Section) -> [Value] {
        let blocks = section.steps.filter(\.logins.isEmpty).compactMap(\.block)
        let all = blocks.map(\.script).joined().replacing("\\\n", with: " ")
        var seen = Set(blocks.flatMap(\.settled))
        return blocks.flatMap { ofVaultsPod(in: $0) + ofHomeFiles(in: $0, of: all) }
            .filter { seen.insert($0.written).inserted }
    }

    /// Maps `kubectl exec POD -- PROGRAM` to the program alone, if the pod is to run `vault`.
    private static func ofVaultsPod(in block: Block) -> [Value] {
        let script = ShellScript(block.script)
        return script.commands.compactMap { command in
            let calls = Call.all(in: command).drop { !$0.isKubectl || !$0.has("exec") }
            guard let kubectl = calls.first, let program = calls.dropFirst().first?.program,
                kubectl.place == .here, calls.contains(where: { $0.name == "vault" }),
                // The words inside `sh -c '…'` have no place of their own in the script.
                command.words.contains(where: { $0.range == program.range })
            else { return nil }
            let start = kubectl.program.range.lowerBound
            let entering = script.text(start..<program.range.lowerBound)
            guard !entering.has("\n") else { return nil }
            return Value(
                written: entering + script.text(program.range), here: program.text.lastName,
                line: block.firstLine + script.line(at: start), test: entering + "true")
        }
    }

    /// Maps Vault's file of keys, and each `cat FILE`; `all` is the script of the whole section.
    private static func ofHomeFiles(in block: Block, of all: String) -> [Value] {
        let mention = /(?:(cat (")?)|(\w+)="?)?((?:~|\$HOME|\$\{HOME\})\/[\w.\/-]*\w)/
        let readingKeys = all.lines.filter { $0.has(anyOf: ["unseal_keys_", "root_token"]) }.joined()
        return block.numberedLines.flatMap { line, text in
            text.prefix { $0 != "#" }.matches(of: mention).compactMap { match -> Value? in
                let (whole, cat, quote, variable, path) = match.output
                let isMadeHere = all.has(anyOf: [">", "> ", ">\"", "> \"", "tee "].map { $0 + path })
                guard !isMadeHere, !path.contains(/^[^\/]+\/(lab|\.ssh|\.kube)\//) else { return nil }
                let test = "test -e \(path)"
                if readingKeys.has(anyOf: variable.map { ["$\($0)", "${\($0)}"] } ?? [String(path)]) {
                    return Value(written: String(path), here: vaultKeys, line: line, test: test)
                }
                guard cat != nil else { return nil }
                let here = printing(secretOf: String(text))
                return Value(written: "\(whole)\(quote ?? "")", here: here, line: line, test: test)
            }
        }
    }

    /// The command that prints the lab's counterpart of the secret that a line uses.
    private static func printing(secretOf line: String) -> String? {
        if line.has("unseal") { return "jq -r '.unseal_keys_b64[0]' \(vaultKeys)" }
        if line.has(anyOf: ["VAULT_TOKEN=", "vault login"]) { return "jq -r .root_token \(vaultKeys)" }
        return line.has("PGPASSWORD=") ? "echo stand-in" : nil
    }
}

extension OwnersLines.Value {
    /// It is only a note, since a project may deploy a Vault of its own, or make the file in `provision`.
    var finding: RunbookFinding {
        let lack =
            written.has(" exec ")
            ? "the built-in cluster runs Vault beside its pods"
            : "the lab does not have the files of your home"
        let fix =
            here == nil
            ? "map it under `values`" : "`drillctl init` maps it under `values` while the lab is up"
        return RunbookFinding(
            .note, .placeholder, line: line, "\(written.quoted) may fail, since \(lack); \(fix)",
            suggest: .entry(of: "values", key: written, value: here ?? "VALUE"))
    }
}

extension RunbookSettings {
    /// Whether a value takes the place of a `kubectl exec`.
    package var replacesVaultsPod: Bool { removes([" exec "]) }

    /// Whether a value takes the place of a file in the operator's home.
    package var replacesHomeFiles: Bool { removes(["~/", "$HOME/", "${HOME}/"]) }

    private func removes(_ marks: [String]) -> Bool {
        values.contains { value in
            if case .fixed(let text) = value.source, text.has(anyOf: marks) { return false }
            return value.key.has(anyOf: marks)
        }
    }
}
