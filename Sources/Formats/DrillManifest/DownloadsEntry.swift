import Foundation
package import StrictYAML

extension ProfileManifest {
    /// The hosts that the lab may download from during provisioning and during drills (docs/reference/downloads.md).
    package struct DownloadsEntry: Sendable {
        /// One item of `hosts` or `mirrors`.
        package struct Source: Sendable {
            /// A lowercase host name, in which `*` is a wildcard, or a mirror's IPv4 address.
            package let host: String
            /// The ports that may be reached there.
            package let ports: [Int]
            /// Where the manifest names it.
            package let node: YAMLNode
        }

        /// The name under which a sandbox reaches the loopback of its host.
        package static let hostLoopback = "host.internal"
        /// The ports of a source that names none.
        package static let defaultPorts = [80, 443]

        /// The names that may be reached at public addresses.
        package let hosts: [Source]
        /// The servers that may also be at a private or loopback address.
        package let mirrors: [Source]
        /// The ``hosts`` that stay reachable after the lab is built.
        package let duringDrills: [Source]

        /// This entry reduced to the hosts that stay reachable during drills; nil if there are none.
        package var forDrills: DownloadsEntry? {
            duringDrills.isEmpty ? nil : DownloadsEntry(duringDrills: duringDrills)
        }

        private init(duringDrills: [Source]) {
            hosts = duringDrills
            mirrors = []
            self.duringDrills = duringDrills
        }

        init(_ node: YAMLNode, production: Production) throws {
            let keys = try node.mapping(keys: ["hosts", "mirrors", "duringDrills"])
            func items(_ key: String) -> [YAMLNode] { keys[key]?.oneOrMany() ?? [] }
            func isApt(_ item: YAMLNode) -> Bool { (try? item.string()) == HostSet.apt.rawValue }
            guard !(items("hosts") + items("mirrors") + items("duringDrills")).isEmpty else {
                throw node.error("name at least one of `hosts` or `mirrors`, or leave the key out")
            }
            duringDrills = try items("duringDrills").flatMap { try Self.hosts($0) }
            hosts = try items("hosts").flatMap { try Self.hosts($0) } + duringDrills
            // The image was built from these servers, so they count as mirrors and may have private addresses.
            let apt = (items("hosts") + items("duringDrills")).filter(isApt)
            mirrors =
                try items("mirrors").map(Self.mirror)
                + apt.prefix(1).flatMap { node in
                    AptServer.all().map {
                        Source(host: $0.host, ports: $0.port.map { [$0] } ?? Self.defaultPorts, node: node)
                    }
                }
            // A production server in this host's apt sources is not the manifest's mistake, and the proxy refuses it.
            for source in hosts + mirrors where !isApt(source.node) {
                for name in production.names where Self.matches(name, source.host) {
                    throw source.node.error(
                        "`\(source.host)` is production's (`\(name)`), which no sandbox may reach")
                }
            }
        }

        /// Whether a name matches a pattern with wildcards, such as `*.docker.io`.
        package static func matches(_ pattern: String, _ name: String) -> Bool {
            fnmatch(
                pattern.lowercased().trimmingCharacters(in: CharacterSet(charactersIn: ". ")),
                name.lowercased(), 0) == 0
        }

        /// The regular expression for a name with wildcards, which Swift and POSIX read alike.
        package static func expression(for pattern: String) -> String {
            let name = pattern.lowercased().trimmingCharacters(in: CharacterSet(charactersIn: ". "))
            let parts = name.map { character in
                switch character {
                case "*": ".*"
                case ".": #"\."#
                case "a"..."z", "0"..."9", "-", "_": String(character)
                default: "."
                }
            }
            return "^\(parts.joined())$"
        }

        /// The host that an item names, or all hosts of a ``HostSet`` if the item has no dot, such as `github`.
        private static func hosts(_ node: YAMLNode) throws -> [Source] {
            let host = try node.string(
                matching: /(?![0-9.]+$)[A-Za-z0-9*_-]+(?:\.[A-Za-z0-9*_-]+)*/,
                "a name such as `get.k3s.io` or `*.docker.io` (an address or a port belongs under `mirrors`)"
            ).lowercased()
            guard host != hostLoopback else { throw node.error("`\(host)` belongs under `mirrors`") }
            let isSet = host != "localhost" && !host.contains { ".*".contains($0) }
            guard isSet else { return [try source(host, ports: defaultPorts, at: node)] }
            guard let set = HostSet(rawValue: host) else {
                let hint = NearestName.hint(for: host, among: HostSet.allCases.map(\.rawValue))
                throw node.error(
                    "unknown set of hosts `\(host)` (list a server of your own under `mirrors`); \(hint)")
            }
            return try set.hosts.map { try source($0, ports: defaultPorts, at: node) }
        }

        private static func mirror(_ node: YAMLNode) throws -> Source {
            let parts = try node.string(
                matching: /[A-Za-z0-9_-]+(?:\.[A-Za-z0-9_-]+)*(?::[0-9]{1,5})?/,
                "one name or IPv4 address without wildcards, such as `nas.lan` or `nas.lan:3142`"
            ).lowercased().split(separator: ":")
            let port = parts.dropFirst().first.flatMap { Int($0) }
            if let port, !(1...65535).contains(port) { throw node.error("a port is 1 to 65535") }
            return try source(String(parts[0]), ports: port.map { [$0] } ?? defaultPorts, at: node)
        }

        private static func source(_ host: String, ports: [Int], at node: YAMLNode) throws -> Source {
            guard host != "localhost", host != "127.0.0.1" else {
                throw node.error(
                    "in a sandbox `\(host)` is the machine itself; for a server on this host's loopback, "
                        + "name `\(hostLoopback):PORT` under `mirrors` and in the play")
            }
            return Source(host: host, ports: ports, node: node)
        }
    }
}
