/// Finds a shell block that is probably the text of a file, since running it would change nothing.
struct FileContents {
    let outline: Outline

    /// Prefixes of variables that a shell may have exported already, so that a plain assignment has an effect.
    private static let inherited = ["PATH", "KUBECONFIG", "VAULT_", "PG", "ANSIBLE_"]

    func finding(for block: CodeBlock, typedAs script: ShellScript) -> RunbookFinding? {
        let commands = script.commands
        guard !commands.isEmpty, !script.writesFile,
            commands.allSatisfy({ $0.words.isEmpty || $0.words[0].text == "export" })
        else { return nil }
        let reason: String
        if let file = file(namedBefore: block) {
            reason = "so it seems to be the text of \(file.quoted), which would stay as it is"
        } else if commands.allSatisfy(\.words.isEmpty),
            !commands.flatMap(\.assignments).contains(where: { isRead($0, from: block) })
        {
            reason = "and no step reads them, so it seems to be the text of a file"
        } else {
            return nil
        }
        return RunbookFinding(
            .undrillable, .undecided, line: block.line,
            "this block only sets variables, \(reason); make the change with a command, or set `run`",
            suggest: .rule(.block, line: block.line, "run: never"))
    }

    /// A file that is named in the paragraph above a block, but not in the block.
    private func file(namedBefore block: CodeBlock) -> String? {
        let code = outline.prose.on(0...block.line, by: \.line).last.flatMap {
            $0.text == block.leadIn ? $0.code : nil
        }
        return code?.first { word in
            !word.has(" ") && (word.hasPrefix("/etc/") || word.lastName.has(".")) && !word.has("://")
                && !block.lines.contains { $0.has(word) }
        }
    }

    private func isRead(_ assignment: ShellScript.Word, from block: CodeBlock) -> Bool {
        let name = String(assignment.text.prefix { $0 != "=" })
        return name.begins(withAnyOf: Self.inherited)
            || outline.blocks.on(block.line...Int.max, by: \.line).prefix(100).contains { later in
                later.lines.contains { $0.has(anyOf: ["$\(name)", "${\(name)", "export \(name)"]) }
            }
    }
}
