extension ResourceChange {
    /// The providers that manage nothing on a server.
    private static let localProviders: Set = ["null", "terraform", "time", "local", "random"]

    /// The last words of types that only say who may do what, or how something else is set up.
    private static let wordsOfSettings: Set = [
        "acl", "association", "attachment", "binding", "collaborator", "config", "configuration",
        "connection",
        "function", "grant", "hook", "map", "member", "membership", "permission", "permissions", "policy",
        "privileges", "protection", "role", "route", "rule", "ruleset", "setting", "settings", "variable",
        "webhook",
    ]

    /// Whether the code may be unable to create the object again with all that it contains.
    ///
    /// A plan does not show what an object contains, and each provider has its own names for a database or a bucket. So
    /// every object counts, unless its type shows that the code describes all of it.
    var mayHoldData: Bool {
        // A type may end with a version, as `kubernetes_config_map_v1` does.
        let words = type.split(separator: "_").map(String.init).filter { word in
            !word.hasPrefix("v") || Int(word.dropFirst()) == nil
        }
        guard let provider = words.first, let noun = words.last else { return true }
        // A generated password exists only in the state, and may be the key of a backup.
        if Self.localProviders.contains(provider) { return noun == "password" }
        return !Self.wordsOfSettings.contains(noun)
    }
}
