import StrictYAML

/// What a placeholder of any style stands for.
package struct PlaceholderValue: Sendable, Hashable {
    /// Where the value comes from.
    package enum Source: Sendable, Hashable {
        case fixed(String)
        /// The name of one of the sandbox's secrets.
        case secret(String)
        /// A command that prints the value in the operator's shell.
        case command(String)
    }

    /// The key as the author wrote it.
    package let key: String
    package let source: Source
    /// The texts that it replaces.
    package let spellings: [String]
    /// The shell variable that it sets.
    package let variable: String?
    var origin: Origin

    init(_ entry: YAMLMapping.Entry) throws(YAMLError) {
        key = entry.key
        origin = Origin(entry.keyNode)
        guard !key.allSatisfy({ $0.isWhitespace || $0 == "`" }), !key.contains(where: \.isNewline) else {
            throw entry.keyNode.error(
                "a key must be a placeholder exactly as written in the runbook, on one line")
        }
        (spellings, variable) = Self.meaning(of: key)
        guard entry.value.isMapping else {
            let text = try entry.value.string()
            guard !text.contains(where: \.isNewline) else {
                throw entry.value.error("a value must be a single line")
            }
            source = .fixed(text)
            return
        }
        let kinds = ["secret", "run"]
        let (kind, value) = try entry.value.mapping(keys: kinds).exactlyOne(of: kinds)
        source = kind == "secret" ? .secret(try value.string()) : .command(try value.string())
    }

    /// What a key replaces; a bare name never replaces an ordinary word, so `node: pi1` leaves `kubectl get node` alone.
    private static func meaning(of key: String) -> (spellings: [String], variable: String?) {
        if let match = key.wholeMatch(of: /\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)\}/) {
            return ([], (match.1 ?? match.2).map(String.init))
        }
        if let match = key.wholeMatch(of: /`(.+)`/) { return ([String(match.1)], nil) }
        guard key.wholeMatch(of: /[A-Za-z][\w-]*/) != nil else { return ([key], nil) }
        let isVariable = key.wholeMatch(of: /[A-Z][A-Z0-9_]*/) != nil
        let isWord = isVariable && key.contains("_") || StandIn.isOne(key[...])
        return (["<\(key)>", "{{ \(key) }}", "{{\(key)}}"] + (isWord ? [key] : []), isVariable ? key : nil)
    }

    var canonical: String {
        switch source {
        case .fixed(let text): "value \(key.delimited) is \(text.delimited)"
        case .secret(let name): "value \(key.delimited) secret \(name.delimited)"
        case .command(let command): "value \(key.delimited) run \(command.delimited)"
        }
    }
}
