import Basics
import Runbooks
import Yams

/// The variables of an inventory that no commit shows, since their file is ignored, filtered or edited.
///
/// They get stand-ins, except for what reveals nothing, and what says where the hosts are.
struct PrivateVariables {
    /// A variable as one group or host defines it.
    private struct Definition: Hashable {
        /// The group's name, or `host NAME`.
        let owner: String
        let name: String
    }

    private var definitions: Set<Definition> = []
    /// The names of production's hosts.
    private var hosts: Set<String> = []

    /// Finds none.
    init() {}

    /// Compares two answers of `ansible-inventory`.
    ///
    /// - Parameter shown: Its answer without the private files; nil if it has none, so that every variable is private.
    init(of production: ProductionInventory, shown: Node?) {
        let known = shown.map(Self.values) ?? [:]
        definitions = Set(Self.values(in: production.document).filter { known[$0] != $1 }.keys)
        hosts = Set(production.machineOfHost.keys).union(production.hosts.flatMap(\.aliases))
    }

    /// An inventory with only its groups and hosts.
    static func withoutVariables(_ inventory: Node) -> Node { mapping(inventory) { _, _ in nil } }

    /// An inventory with stand-ins in place of the private values.
    func hidden(in inventory: Node) -> Node {
        Self.mapping(inventory) { definitions.contains($0) ? standIn(for: $1, of: $0.name) : $1 }
    }

    /// The names of the variables that have no stand-in in an inventory although they need one, with their first lines.
    func exposed(in inventory: Node) -> [String: Int] {
        Self.values(in: inventory).reduce(into: [:]) { lines, variable in
            let (definition, value) = variable
            guard definitions.contains(definition), standIn(for: value, of: definition.name) != value else {
                return
            }
            lines[definition.name] = min(lines[definition.name] ?? .max, value.mark?.line ?? 1)
        }
    }

    /// The names of the variables with a value that would need a stand-in and is not in a text, with their first lines.
    func variables(in inventory: Node, missingFrom shown: String) -> [String: Int] {
        func isShown(_ node: Node, of name: String) -> Bool {
            if let items = node.sequence { return items.allSatisfy { isShown($0, of: name) } }
            if let pairs = node.mapping {
                return pairs.allSatisfy { isShown($0.value, of: $0.key.string ?? name) }
            }
            let value = node.string ?? ""
            // A copy has other addresses, and its source may fold a text or escape a part of it.
            return isHarmless(value, of: name) || shown.has(value)
                || value.split(separator: /[0-9]+(?:\.[0-9]+){3}(?:\/[0-9]+)?|[\s"'\\]/).allSatisfy {
                    shown.has(String($0))
                }
        }
        return Self.values(in: inventory).filter { !isShown($1, of: $0.name) }.reduce(into: [:]) {
            lines, variable in
            lines[variable.key.name] = min(lines[variable.key.name] ?? .max, variable.value.mark?.line ?? 1)
        }
    }

    /// Lists and mappings keep their shape, so that plays can still loop over them.
    private func standIn(for node: Node, of name: String) -> Node {
        if let items = node.sequence { return Node(items.map { standIn(for: $0, of: name) }) }
        if let pairs = node.mapping {
            return Node(
                pairs.enumerated().map { index, pair in
                    let key = pair.key.string ?? ""
                    // A mapping may also have tokens as its keys.
                    guard key.wholeMatch(of: Self.fieldName) == nil, !isHarmless(key, of: name) else {
                        return (pair.key, standIn(for: pair.value, of: key))
                    }
                    return (Node("\(Self.prefix)\(name)-\(index + 1)"), standIn(for: pair.value, of: name))
                })
        }
        return isHarmless(node.string ?? "", of: name) ? node : Node(Self.prefix + name)
    }

    private func isHarmless(_ value: String, of name: String) -> Bool {
        let address = /[0-9]{1,3}(\.[0-9]{1,3}){3}([:\/][0-9]{1,5})?|[0-9a-f:]*::[0-9a-f:]*(\/[0-9]{1,3})?/
        let reference = /\{\{ *[\w.]+ *\}\}/
        return value.count < Redactor.shortestSecret || ["true", "false", "null"].contains(value)
            || value.hasPrefix(Self.prefix) || hosts.contains(value)
            || value.wholeMatch(of: address) != nil || value.wholeMatch(of: reference) != nil
            || name.hasSuffix("port") && UInt16(value) != nil
            || name.wholeMatch(of: Self.settingOfAnsible) != nil
    }

    private static let prefix = "stand-in-for-"

    private static var fieldName: Regex<Substring> { /[a-z]+(?:[_-][a-z]+|[A-Z][a-z]+)*/ }

    /// The variables without which Ansible could not run a task on a host.
    private static var settingOfAnsible: Regex<Substring> {
        /ansible_(?:(?:ssh_)?(?:host|user)|connection|python_interpreter|become(?:_method|_user)?)/
    }

    private static func values(in inventory: Node) -> [Definition: Node] {
        var values: [Definition: Node] = [:]
        _ = mapping(inventory) { definition, value in
            values[definition] = value
            return value
        }
        return values
    }

    /// Some groups, with what `change` makes of each variable in and below them; nil removes it.
    private static func mapping(_ groups: Node, _ change: (Definition, Node) -> Node?) -> Node {
        func each(of node: Node, _ make: (String, Node) -> Node?) -> Node {
            Node(
                (node.mapping ?? [:]).compactMap { key, value in
                    make(key.string ?? "", value).map { (key, $0) }
                })
        }
        func variables(_ node: Node, of owner: String) -> Node {
            each(of: node) { change(Definition(owner: owner, name: $0), $1) }
        }
        return each(of: groups) { group, parts in
            each(of: parts) { part, node in
                switch part {
                case "vars": variables(node, of: group)
                case "hosts": each(of: node) { variables($1, of: "host \($0)") }
                default: mapping(node, change)
                }
            }
        }
    }
}
