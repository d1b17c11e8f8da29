import DrillManifest

/// The `squid.conf` that lets a manifest's downloads through and nothing else.
package struct SquidConfiguration {
    private typealias Entry = ProfileManifest.DownloadsEntry

    let downloads: ProfileManifest.DownloadsEntry
    let productionNames: [String]
    let productionNetworks: [String]

    /// All allowed hosts and mirrors.
    var sources: [ProfileManifest.DownloadsEntry.Source] { downloads.hosts + downloads.mirrors }

    /// `ProdAddresses.lab`, which is production whatever a manifest says.
    private static let builtInProduction = ["192.168.1.201", "192.168.1.202", "192.168.1.203"]
    /// Link-local (where clouds hand out credentials), unspecified, multicast, and IPv6 that is translated to IPv4.
    private static let specialNetworks = [
        "169.254.0.0/16", "0.0.0.0/8", "224.0.0.0/3", "fe80::/10", "::/128", "ff00::/8", "64:ff9b::/32",
        "2001::/32", "2002::/16",
    ]
    /// Private networks; squid reads an IPv4-mapped IPv6 address as IPv4, so those need no entries of their own.
    private static let privateNetworks = [
        "127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "198.18.0.0/15",
        "192.0.0.0/24", "::1", "fc00::/7", "fec0::/10",
    ]

    /// The file; `listener.conf` and `hosts` are written by ``DownloadProxy`` when it starts.
    var text: String { ([Self.settings] + definitions + rules).joined(separator: "\n") + "\n" }

    private static let settings = """
        include /proxy/listener.conf
        hosts_file /proxy/hosts
        cache_log /proxy/squid.log
        pid_filename none
        netdb_filename none
        visible_hostname downloads
        cache deny all
        cache_mem 0 MB
        max_filedescriptors 1024
        pinger_enable off
        client_db off
        global_internal_static off
        # The default is to wait 30 seconds.
        shutdown_lifetime 0 seconds
        # The client's address is the relay's secret. By default it is sent to servers and, as a reverse look-up, to DNS.
        forwarded_for delete
        email_err_data off
        url_rewrite_extras ""
        store_id_extras ""
        proxy_protocol_access allow localhost
        logformat downloads %{rule}note %>Hs %<st %>rP %>rd
        access_log stdio:/proxy/access.log logformat=downloads relay
        """

    private var definitions: [String] {
        var lines = DownloadRule.allCases.map { "acl by_\($0) annotate_transaction rule=\($0.rawValue)" }
        lines += [
            "acl tunnel method CONNECT", "acl http proto HTTP", "acl resolved dst all",
            #"acl literal dstdom_regex -n ^([0-9]{1,3}\.){3}[0-9]{1,3}$"#,
        ]
        for (index, source) in sources.enumerated() {
            lines += [
                Self.acl("name_\(index)", matching: source.host),
                "acl port_\(index) port \(source.ports.map(String.init).joined(separator: " "))",
                "acl source_\(index) all-of name_\(index) port_\(index)", "acl listed any-of source_\(index)",
            ]
            if index >= downloads.hosts.count { lines.append("acl mirror any-of source_\(index)") }
        }
        return lines
    }

    /// The first line that matches decides.
    ///
    /// Names are judged before any address is needed, because a look-up would carry a refused name out to DNS.
    private var rules: [String] {
        var lines = ["http_access deny !relay"]
        lines += [Self.deny("!tunnel !http", by: .otherProtocol), Self.deny("manager", by: .otherProtocol)]
        for (index, name) in productionNames.enumerated() {
            let acl = "production_\(index)"
            lines += [Self.acl(acl, matching: name), Self.deny(acl, by: .productionName)]
        }
        // Let an unlisted IP address pass this rule, so that a production or reserved one is refused with that reason.
        lines.append(Self.deny("!listed !literal", by: .unlisted))
        lines += Self.deny(Self.builtInProduction + productionNetworks, by: .productionAddress)
        lines += Self.deny(Self.specialNetworks, by: .specialAddress)
        lines.append(Self.deny("!listed", by: .unlisted))
        lines += Self.deny(
            Self.privateNetworks, unless: downloads.mirrors.isEmpty ? nil : "mirror", by: .privateAddress)
        // Refuse a name that did not resolve: no address rule has checked it, and a second look-up might succeed.
        return lines + [Self.deny("!resolved", by: .unresolved), "http_access allow all"]
    }

    /// A rule for host names; `-n` prevents a reverse look-up, whose answer the owner of the address could choose.
    private static func acl(_ name: String, matching pattern: String) -> String {
        "acl \(name) dstdom_regex -n -i \(Entry.expression(for: pattern))"
    }

    private static func deny(_ conditions: String, by rule: DownloadRule) -> String {
        "http_access deny \(conditions) by_\(rule)"
    }

    /// One ACL for each network, because squid drops overlapping entries within one ACL.
    private static func deny(_ networks: [String], unless exception: String? = nil, by rule: DownloadRule)
        -> [String]
    {
        networks.enumerated().flatMap { index, network in
            let acl = "\(rule)_\(index)"
            return ["acl \(acl) dst \(network)", deny(exception.map { "!\($0) \(acl)" } ?? acl, by: rule)]
        }
    }
}
