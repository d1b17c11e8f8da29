import DrillManifest
import Machines

/// A reason for which the proxy refuses a request; its name stands in squid's log and in the evidence.
enum DownloadRule: String, CaseIterable {
    case otherProtocol = "protocol"
    case productionName = "production-name"
    case unlisted
    case productionAddress = "production-address"
    case specialAddress = "special-address"
    case privateAddress = "private-address"
    case unresolved

    /// The port under which a name is recorded that the sandbox's resolver refused.
    static let dnsPort = 53

    /// One sentence on a refused request: why, and the manifest's line that would allow it if there is one.
    func explanation(host: String, port: Int) -> String {
        let refused = port == Self.dnsPort ? "refused the name \(host)" : "refused \(host):\(port)"
        let hasDefaultPort = ProfileManifest.DownloadsEntry.defaultPorts.contains(port)
        let asMirror = #"mirrors: ["\#(host):\#(port)"]"#
        switch self {
        case .otherProtocol:
            return "\(refused): only HTTP and HTTPS downloads are allowed"
        case .productionName:
            return "\(refused): the name is production's; if a machine serves it, add it to its `aliases`"
        case .productionAddress:
            return "\(refused): the address is production's, and no setting can allow it"
        case .specialAddress:
            return "\(refused): the address is link-local or reserved, and no setting can allow it"
        case .unresolved:
            return "\(refused): this host's resolver has no address for it"
        case .unlisted where port == Self.dnsPort:
            let line =
                host == ProfileManifest.DownloadsEntry.hostLoopback
                ? #"mirrors: ["\#(host):PORT"]"# : "hosts: [\(HostSet(having: host)?.rawValue ?? host)]"
            return
                "\(refused): it is not an alias of any machine; to download from it, add under `downloads`: \(line)"
        case .unlisted where host == LabPlan.operatorAddress:
            return
                "refused a connection to port \(port): it sent no host name, and only HTTP and TLS are supported"
        case .unlisted where host.contains(":"), .privateAddress where host.contains(":"):
            return "\(refused): an IPv6 server can be listed under `downloads` only by its name"
        case .privateAddress:
            return "\(refused): the address is private; to allow it, add under `downloads`: \(asMirror)"
        case .unlisted:
            let isName =
                host.contains(where: \.isLetter) && host != ProfileManifest.DownloadsEntry.hostLoopback
            let line = isName && hasDefaultPort ? "hosts: [\(host)]" : asMirror
            return "\(refused): it is not listed; to allow it, add under `downloads`: \(line)"
        }
    }
}
