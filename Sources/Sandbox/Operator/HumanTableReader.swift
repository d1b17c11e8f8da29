import Foundation
import Runbooks
import StrictYAML

extension HumanTable {
    /// Reads a table; throws `OperatorError` with `NAME:LINE: …` for the first thing that is wrong.
    ///
    /// - Parameters:
    ///   - yaml: A list of entries with `item` and `minutes`. Optional are `does`, which names a manual action, and
    ///     `answers`, a list of `prompt` and `type`.
    ///   - name: The file's name for messages.
    package init(yaml: String, name: String) throws(OperatorError) {
        var entries: [Entry] = []
        do throws(YAMLError) {
            for node in try YAMLNode(parsing: yaml, file: name).list() {
                let entry = try Entry(node)
                if let other = entries.first(where: { $0.item == entry.item }) {
                    throw node.error("this item is already on line \(other.line); remove one")
                }
                entries.append(entry)
            }
        } catch {
            throw OperatorError(error.description)
        }
        self.init(name: name, entries: entries)
    }
}

extension HumanTable.Entry {
    fileprivate init(_ node: YAMLNode) throws(YAMLError) {
        let fields = try node.mapping(keys: ["item", "minutes", "does", "answers"])
        let item = try fields.require("item").string().whitespaceNormalised
        guard item.hasPrefix("[HUMAN] ") else {
            throw try fields.require("item").error("it must begin with [HUMAN], as in the runbook")
        }
        guard let minutes = fields["minutes"] else {
            throw node.error(
                "`minutes` is missing: give the time that a person needs, which counts as recovery time")
        }
        guard try minutes.double() >= 0 else { throw minutes.error("expected 0 or more") }
        var prompts: [HumanTable.Prompt] = []
        for answer in try fields["answers"]?.list() ?? [] {
            let prompt = try HumanTable.Prompt(answer)
            if let other = prompts.first(where: { $0.text == prompt.text }) {
                throw answer.error("this prompt is already on line \(other.line); remove one")
            }
            prompts.append(prompt)
        }
        self.init(
            item: item, minutes: try minutes.double(),
            action: try fields["does"]?.choice("action", of: ManualAction.self),
            prompts: prompts, line: node.line)
    }
}

extension HumanTable.Prompt {
    fileprivate init(_ node: YAMLNode) throws(YAMLError) {
        func text(_ node: YAMLNode) throws(YAMLError) -> String {
            let text = try node.string().trimmingCharacters(in: .whitespacesAndNewlines)
            guard !text.isEmpty else { throw node.error("expected text that is not empty") }
            return text
        }
        let fields = try node.mapping(keys: ["prompt", "type"])
        let prompt = try text(fields.require("prompt"))
        guard let type = fields["type"] else {
            throw node.error("`type` is missing: the names of the secrets that are typed, as a list")
        }
        let names = try type.list().map(text)
        guard !names.isEmpty else { throw type.error("name at least one secret") }
        self.init(text: prompt, secretNames: names, line: node.line)
    }
}
