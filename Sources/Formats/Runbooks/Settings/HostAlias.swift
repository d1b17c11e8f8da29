import StrictYAML

/// A host name or address in the runbook, and the lab's machine that replaces it.
struct HostAlias: Sendable, Hashable {
    /// The name that stands for the operator's own computer.
    static let operatorSide = "operator"

    let written: String
    let machine: String
    var origin: Origin

    init(_ entry: YAMLMapping.Entry) throws(YAMLError) {
        written = try Self.destination(entry.keyNode)
        machine = try Self.destination(entry.value)
        origin = Origin(entry.keyNode)
    }

    /// Whether a prompt's host is named like a person's own computer.
    static func isOperatorSide(_ host: String) -> Bool {
        host.lowercased().has(anyOf: ["laptop", "workstation", "desktop", "macbook", "localhost"])
    }

    /// A host, perhaps with a user or a port, that a shell takes as one word.
    static func destination(_ node: YAMLNode) throws(YAMLError) -> String {
        let name = try node.string()
        guard Placeholder.isSafe(name), !name.contains("/") else {
            throw node.error("`\(name)` is not a host's name or address, such as pi1 or admin@10.0.0.5")
        }
        return name
    }
}
