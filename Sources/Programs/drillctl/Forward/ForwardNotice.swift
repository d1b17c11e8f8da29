import Forward

/// What `drillctl forward` prints: where each target is offered, and what a browser needs for it.
struct ForwardNotice {
    /// A target with its port on this host.
    struct Offer {
        let target: ForwardTarget
        let localPort: UInt16
        /// `https` or `http`; nil if it is no web server.
        let scheme: String?

        /// Whether the URL needs the host's name, because an ingress routes by name and a certificate is valid for a name.
        fileprivate var needsName: Bool { scheme != nil && target.host.contains(where: \.isLetter) }

        /// The URL as an argument of a command.
        ///
        /// A name may be production's too. The quotes around it keep a terminal from making a link for the usual browser.
        fileprivate var url: String? {
            scheme.map {
                "\($0)://\(needsName ? "\"\(target.host)\"" : LoopbackListener.address):\(localPort)/"
            }
        }
    }

    let sandbox: String
    var offers: [Offer]
    /// The file of the lab's CA on this host; nil if the profile names none.
    let authority: String?
    /// The kubeconfig that was written for this host.
    var kubeconfig: String?

    /// Replaces the node's ports 80 and 443 with the Ingress hosts, and writes a kubeconfig for the API into `folder`.
    mutating func add(_ cluster: ForwardedCluster, writingTo folder: String) throws {
        var named: [Offer] = []
        for offer in offers {
            switch (offer.target.host, offer.target.port) {
            case (ForwardedCluster.node, ForwardedCluster.apiPort):
                let file = "\(folder)/kubeconfig-\(offer.localPort)"
                try cluster.writeKubeconfig(to: file, port: offer.localPort)
                kubeconfig = file
                named.append(Offer(target: offer.target, localPort: offer.localPort, scheme: nil))
            case (ForwardedCluster.node, let port) where [80, 443].contains(port) && !cluster.hosts.isEmpty:
                named += try cluster.hosts.map {
                    Offer(
                        target: try ForwardTarget(parsing: "\($0):\(port)"), localPort: offer.localPort,
                        scheme: offer.scheme)
                }
            default: named.append(offer)
            }
        }
        offers = named
    }

    var text: String {
        let rows = offers.map {
            [
                "  \(LoopbackListener.address):\($0.localPort)", "-> \($0.target)",
                $0.needsName ? "" : $0.url ?? "",
            ]
        }
        let table = "\(sandbox) is forwarded to this host until Ctrl-C:\n\(Table.columns(rows))"
        let cluster = kubeconfig.map {
            "For kubectl and k9s, in another terminal:\n  export KUBECONFIG=\($0)"
        }
        return ([table, cluster, names, certificates].compactMap(\.self)).joined(separator: "\n\n")
    }

    private var names: String? {
        let named = offers.filter(\.needsName)
        guard !named.isEmpty else { return nil }
        let loopback = LoopbackListener.address
        // Links in the lab's pages use the lab's port. Any other name may be production's, so it must not resolve.
        let rules =
            named.map { "MAP \($0.target) \(loopback):\($0.localPort)" }
            + named.map { "MAP \($0.target.host) \(loopback)" } + ["MAP * ~NOTFOUND", "EXCLUDE \(loopback)"]
        return """
            In your usual browser, these names may open production. This one opens only the lab:
              chromium --user-data-dir="$(mktemp -d)" --no-proxy-server \\
                --host-resolver-rules='\(rules.joined(separator: ", "))' \\
                \(named.compactMap(\.url).joined(separator: " "))
            """
    }

    private var certificates: String? {
        guard let first = offers.first(where: { $0.scheme == "https" }), let url = first.url else {
            return nil
        }
        let warning = "The browser will warn about the lab's certificates. Accept the warning for these pages"
        guard let authority else { return warning + "." }
        let resolve = "--resolve \(first.target.host):\(first.localPort):\(LoopbackListener.address) "
        return """
            \(warning); do not import the CA, because the lab has its private key.
              curl --cacert \(authority) \(first.needsName ? resolve : "")\(url)
            """
    }
}
