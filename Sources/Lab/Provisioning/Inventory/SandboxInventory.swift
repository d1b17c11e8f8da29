import Boundary
import Foundation
import Machines
import Yams

/// Production's inventory as the sandbox gets it: the same hosts, groups and variables, with other addresses.
struct SandboxInventory {
    /// The inventory as YAML.
    private(set) var text = ""
    /// The variables whose values Ansible Vault had encrypted, and that hold a stand-in now.
    private(set) var encrypted: Set<String> = []
    /// The hosts that are left out because they have no machine.
    private(set) var leftOut: Set<String> = []
    /// The private addresses that are not known as production's, and so stay as they are.
    private(set) var kept: Set<String> = []

    /// The variables that Ansible needs to log in to a host, except its address.
    private let login: (_ host: String) -> [(Node, Node)]
    private let production: ProdAddresses
    /// The sandbox's address of each host, by its name in the inventory; nil for one that has no machine.
    private var addressOfHost: [String: String?] = [:]
    /// The sandbox's address for each of production's.
    private var replacements: [String: String]
    /// The hosts whose address is already written; a host appears once in each of its groups.
    private var placed: Set<String> = []

    /// The variables that say how production is reached; the sandbox's own SSH configuration takes their place.
    static var connection: Regex<Substring> {
        /ansible_(?:ssh_)?(?:host|port|user|pass|password|private_key_file|args|common_args|extra_args)|ansible_(?:become|sudo)_pass(?:word)?/
    }

    /// Rewrites an inventory.
    ///
    /// - Parameters:
    ///   - machines: The sandbox's machines, which have their addresses in this order.
    ///   - users: The machines' users. A host whose own user is not among them gets the first.
    ///   - networks: Production's networks, besides the addresses of its hosts.
    ///   - spares: The sandbox's addresses for those of production that are no machine's.
    ///   - groupVariables: The texts of the repository's `group_vars`.
    init(
        _ source: ProductionInventory, machines: [String], users: [String], networks: [String] = [],
        spares: [String: String] = [:], groupVariables: [String] = []
    ) throws {
        // Set the connection as a host variable, which also overrides a play's `connection: local`.
        let overrides =
            Self.overrides(of: groupVariables)
            + (source.isLocal || source.hasOtherConnections
                || groupVariables.contains { $0.contains("ansible_connection:") }
                ? [(Node("ansible_connection"), Node("ssh"))] : [])
        login = { host in
            let user = users.first { $0 == source.userOfHost[host] } ?? users[0]
            return [(Node("ansible_user"), Node(user))] + overrides
        }
        replacements = spares
        production = try ProdAddresses(networks: source.addresses + networks)
        func address(of machine: String) -> String? {
            machines.firstIndex(of: machine).map { "\(LabPlan.subnet).\($0 + 1)" }
        }
        addressOfHost = source.machineOfHost.mapValues(address)
        for host in source.hosts {
            if let real = host.address, let own = address(of: host.machine) { replacements[real] = own }
        }
        let all = group(source.document["all"] ?? Node(""))
        text = try Yams.serialize(node: Node([(Node("all"), all)]), width: -1, allowUnicode: true)
    }

    /// Host variables that override production's port, passwords and jump hosts from the `group_vars` beside a playbook.
    ///
    /// Ansible reads those with any inventory, and within an inventory only a host's own variables override them.
    private static func overrides(of groupVariables: [String]) -> [(Node, Node)] {
        let names = groupVariables.flatMap { $0.matches(of: /(?m)^(ansible_\w+):/) }.map { String($0.1) }
        return Set(names + ["ansible_port"]).filter { $0.wholeMatch(of: connection) != nil }.sorted()
            .compactMap {
                if $0.hasSuffix("_port") { return (Node($0), Node("22")) }
                return $0.contains(/_pass|_args/) ? (Node($0), Node("", .implicit, .singleQuoted)) : nil
            }
    }

    private mutating func group(_ node: Node) -> Node {
        Node(
            (node.mapping ?? [:]).map { key, part in
                switch key.string {
                case "vars": (key, Node(variables(part)))
                case "hosts": (key, Node((part.mapping ?? [:]).compactMap { host($0.key, $0.value) }))
                default: (key, Node((part.mapping ?? [:]).map { ($0.key, group($0.value)) }))
                }
            })
    }

    private mutating func host(_ key: Node, _ own: Node) -> (Node, Node)? {
        let name = key.string ?? ""
        var connection: [(Node, Node)] = []
        if let known = addressOfHost[name] {
            guard let address = known else {
                leftOut.insert(name)
                return nil
            }
            if placed.insert(name).inserted {
                connection = [(Node("ansible_host"), Node(address))] + login(name)
            }
        }
        let others = variables(own).filter { pair in !connection.contains { $0.0.string == pair.0.string } }
        return (value(key, of: name), Node(connection + others))
    }

    private mutating func variables(_ node: Node) -> [(Node, Node)] {
        (node.mapping ?? [:]).filter { $0.key.string?.wholeMatch(of: Self.connection) == nil }
            .map { ($0.key, value($0.value, of: $0.key.string ?? "")) }
    }

    private mutating func value(_ node: Node, of key: String) -> Node {
        if let pairs = node.mapping {
            return Node(pairs.map { (value($0.key, of: key), value($0.value, of: $0.key.string ?? key)) })
        }
        if let items = node.sequence { return Node(items.map { value($0, of: key) }) }
        guard var scalar = node.scalar else { return node }
        if scalar.string.hasPrefix("$ANSIBLE_VAULT;") {
            encrypted.insert(key)
            return Node("stand-in-for-\(key)")
        }
        // Most values have no address, and a regular expression takes long to start.
        guard scalar.string.utf8.count(where: { $0 == 0x2E || $0 == 0x3A }) > 1 else { return node }
        let addresses = /([0-9]+(?:\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]*:[0-9A-Fa-f]+)(\/[0-9]+)?/
        scalar.string = scalar.string.replacing(addresses) {
            replacement(for: String($0.1), length: String($0.2 ?? ""))
        }
        return .scalar(scalar)
    }

    /// The sandbox's replacement for an address; `length` is a prefix length such as `/24`, or empty.
    private mutating func replacement(for address: String, length: String) -> String {
        if let known = replacements[address] { return known + length }
        guard production.finding(in: address + length) != nil else {
            if !Self.isNetwork(address, length),
                address.contains(/^(10|192\.168|172\.(1[6-9]|2[0-9]|3[01]))\./)
            {
                kept.insert(address)
            }
            return address + length
        }
        if Self.isNetwork(address, length) { return "\(LabPlan.subnet).0/24" }
        let free = (100..<254).lazy.map { "\(LabPlan.subnet).\($0)" }.first {
            !replacements.values.contains($0)
        }
        // If no address is free, production's stays, and a later check refuses it with its line number.
        replacements[address] = free
        return (free ?? address) + length
    }

    /// Whether an address with a length names a network, and not one host in it.
    private static func isNetwork(_ address: String, _ length: String) -> Bool {
        guard let bits = Int(length.dropFirst()) else { return false }
        let parts = address.split(separator: ".").compactMap { UInt8($0) }
        guard parts.count == 4 else { return address.hasSuffix("::") }
        return bits < 32 && parts.reduce(0) { $0 << 8 | UInt32($1) } << bits == 0
    }
}
