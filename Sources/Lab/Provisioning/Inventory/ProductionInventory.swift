import Basics
import Foundation
import Runbooks
import Yams

/// The hosts of production's inventory, and the sandbox machines that can stand in for them.
package struct ProductionInventory {
    /// A host of production, and the machine that stands for it.
    package struct Host: Equatable {
        /// The machine's name.
        package let machine: String
        /// The host's names in production, other than the machine's name.
        package let aliases: [String]
        /// Its address in production, if the inventory has it.
        package let address: String?
        /// `ADDRESS:PORT`, if it is reached through a port of another computer.
        package var forwarded: String?
    }

    /// The hosts, sorted by name since versions of Ansible order them differently; those reached without SSH are left out.
    package private(set) var hosts: [Host] = []
    /// The user who logs in to a host, by the host's name in the inventory, if it is known.
    package private(set) var userOfHost: [String: String] = [:]
    /// The machine that stands for each of these hosts, by the host's name in the inventory.
    package private(set) var machineOfHost: [String: String] = [:]
    /// Whether the inventory has only local hosts, so that the plays run on the server itself; the lab then has one machine.
    package private(set) var isLocal = false
    /// The user names that are not valid on a sandbox's machine.
    package private(set) var unusableUsers: Set<String> = []
    /// Whether a host is reached in another way than by SSH, as a container is.
    private(set) var hasOtherConnections = false
    var document: Node

    /// Reads what `ansible-inventory --list --yaml --export` has printed.
    package init(yaml: String, defaultUser: String? = nil) throws {
        document = try Yams.compose(yaml: yaml) ?? Node([(Node, Node)]())
        var variables: [String: [String: String]] = [:]
        func walk(_ group: Node, inherited: [String: String]) {
            let shared = inherited.merging(Self.texts(in: group["vars"])) { $1 }
            for (key, own) in group["hosts"]?.mapping ?? [:] {
                guard let name = key.string else { continue }
                variables[name] = shared.merging(variables[name] ?? [:]) { $1 }.merging(Self.texts(in: own)) {
                    $1
                }
            }
            for (_, child) in group["children"]?.mapping ?? [:] { walk(child, inherited: shared) }
        }
        document["all"].map { walk($0, inherited: [:]) }
        let remote = variables.keys.sorted().filter {
            !["localhost", "127.0.0.1"].contains($0) && variables[$0]?["ansible_connection"] != "local"
        }
        /// A variable of a host, which may be written as `{{ another }}`.
        func value(_ key: String, of host: String) -> String? {
            let written = variables[host]?["ansible_ssh_\(key)"] ?? variables[host]?["ansible_\(key)"]
            let other = written?.wholeMatch(of: /\{\{\s*(\w+)\s*\}\}/).flatMap {
                variables[host]?[String($0.1)]
            }
            return other ?? written
        }
        if remote.isEmpty, let first = variables.keys.min() {
            let address = value("host", of: first).flatMap {
                Self.isAddress($0) && !$0.hasPrefix("127.") ? $0 : nil
            }
            isLocal = true
            hosts = [Host(machine: "server", aliases: [], address: address)]
            machineOfHost = variables.mapValues { _ in "server" }
        }
        for name in remote {
            if let user = value("user", of: name) ?? defaultUser, !Self.isUserName(user), !user.contains("{")
            {
                unusableUsers.insert(user)
            }
            userOfHost[name] = [value("user", of: name), defaultUser].compactMap(\.self).first(
                where: Self.isUserName)
            let target = value("host", of: name)
            // Machines such as Vagrant's are reached through ports of another computer, whose address is not theirs.
            let ports = remote.filter { value("host", of: $0) == target }.map {
                value("port", of: $0) ?? "22"
            }
            let isForwarded = Set(ports).count > 1 || target?.prefixMatch(of: /127\.|localhost$/) != nil
            if variables[name]?["ansible_connection"] != nil { hasOtherConnections = true }
            guard isForwarded else {
                add(name, reachedAt: target)
                continue
            }
            // Its own address may be in a variable such as `private_ip`.
            let own = Set(
                variables[name, default: [:]].filter { key, text in
                    Self.isRoutable(text) && variables.values.count { $0[key] == text } == 1
                        && variables.values.count { $0[key] != nil } > 1
                }.values)
            let forwarded = target.flatMap {
                Self.isRoutable($0) ? "\($0):\(value("port", of: name) ?? "22")" : nil
            }
            add(name, reachedAt: own.count == 1 ? own.first : nil, through: forwarded)
        }
    }

    /// The addresses of the hosts, and of the computers through which they are reached.
    package var addresses: [String] {
        (hosts.compactMap(\.address) + hosts.compactMap(\.forwarded).map { String($0.prefix { $0 != ":" }) })
            .distinct
    }

    /// The users who log in, the one with the most hosts first.
    package var users: [String] {
        Dictionary(grouping: userOfHost.values, by: \.self)
            .sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.key)
    }

    /// The other IPv4 addresses in some texts that share a `/24` with a host: virtual ones, a router's, a pool's.
    package func neighbours(in texts: [String]) -> [String] {
        let own = addresses
        let networks = Set(own.compactMap { $0.wholeMatch(of: /([0-9.]+\.)[0-9]+/).map { String($0.1) } })
        return networks.sorted().flatMap { network in
            let words = texts.filter { $0.has(network) }.flatMap { $0.split(separator: "\n") }.filter {
                $0.contains(network)
            }
            .flatMap { $0.matches(of: /[0-9]+(?:\.[0-9]+)+/) }.map(\.output)
            return Set(words.filter { $0.hasPrefix(network) }.compactMap { Int($0.dropFirst(network.count)) })
                .filter((1...254).contains).sorted().map { "\(network)\($0)" }
        }.filter { !own.contains($0) }
    }

    package static func isUserName(_ text: String) -> Bool { text.wholeMatch(of: /[a-z_][a-z0-9_-]*/) != nil }

    private mutating func add(_ name: String, reachedAt target: String?, through forwarded: String? = nil) {
        let known = [name] + [target].compactMap(\.self).filter { $0 != name }
        let address = known.last(where: Self.isAddress)
        let names = known.filter {
            !Self.isAddress($0) && $0.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9.-]*/) != nil
        }
        // Two hosts of an inventory may be one computer.
        if let same = hosts.first(where: {
            ($0.address != nil && $0.address == address) || $0.aliases.contains(where: names.contains)
        }) {
            machineOfHost[name] = same.machine
            return
        }
        let label = String(
            name.lowercased().prefix { $0 != "." }.replacing(/[^a-z0-9]/, with: "-").prefix(15))
        let isFree =
            label.first?.isLetter == true && label != "all" && !hosts.contains { $0.machine == label }
        let machine = isFree && !Self.isAddress(name) ? label : "host\(hosts.count + 1)"
        hosts.append(
            Host(
                machine: machine, aliases: names.filter { $0 != machine }, address: address,
                forwarded: forwarded))
        machineOfHost[name] = machine
    }

    private static func texts(in node: Node?) -> [String: String] {
        (node?.mapping ?? [:]).reduce(into: [:]) { texts, pair in
            if let key = pair.key.string { texts[key] = pair.value.scalar?.string }
        }
    }

    private static func isRoutable(_ text: String) -> Bool {
        text.wholeMatch(of: /(?!127\.|0\.)[0-9]+(\.[0-9]+){3}/) != nil
    }

    private static func isAddress(_ text: String) -> Bool {
        text.wholeMatch(of: /[0-9]+(\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/) != nil
    }
}
