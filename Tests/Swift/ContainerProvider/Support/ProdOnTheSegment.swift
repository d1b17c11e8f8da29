import Boundary
import Machines
import Testing

/// A stand-in for prod and for other outside addresses, on the sandbox's own segment.
///
/// To a machine it looks like prod on its own LAN. The addresses are added to the sandbox's side of the bridge, so no
/// packet leaves the sandbox.
struct ProdOnTheSegment {
    private let namespace: Namespace
    private let server: NamespaceProcess

    private static let addresses = [
        "192.168.1.201/24", "192.168.1.202/24", "192.168.1.203/24", "10.0.2.2/24", "192.0.2.1/24",
    ]
    private static let listener = """
        import socket, threading
        def take(port):
            s = socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True)
            while True: s.accept()[0].close()
        threads = [threading.Thread(target=take, args=(port,)) for port in (22, 443)]
        for thread in threads: thread.start()
        """

    /// Adds the addresses, and gives the machine the routes that it would have on prod's LAN.
    static func appear(in sandbox: Sandbox, to machine: any Machine) async throws -> ProdOnTheSegment {
        let stage = addresses.map { "ip address add \($0) dev br0" }.joined(separator: "\n")
        try await need(
            "sysctl -qw net.ipv6.conf.br0.disable_ipv6=0\n"
                + "ip -6 address add 2001:db8::1/64 dev br0 nodad\n" + stage, in: sandbox.namespace)
        let server = try await sandbox.namespace.start(
            ["/usr/bin/python3", "-I", "-c", listener], log: sandbox.folder + "/prod.log")
        let routes = try await machine.run(
            "sh", "-ec",
            "ip route replace default via 10.77.0.254; ip -6 address replace 2001:db8::50/64 dev eth0 nodad")
        try #require(routes.exit == 0, "\(routes.stderr)")
        return ProdOnTheSegment(namespace: sandbox.namespace, server: server)
    }

    /// Removes the addresses; the machine keeps the routes that led to them.
    func vanish() async throws {
        await server.kill()
        try await Self.need(
            // In reverse order, since removing the first address of a network also removes its others.
            Self.addresses.reversed().map { "ip address del \($0) dev br0" }.joined(separator: "\n")
                + "\nip -6 address flush dev br0\nsysctl -qw net.ipv6.conf.br0.disable_ipv6=1",
            in: namespace)
    }

    /// Runs a script in the namespaces of the sandbox's first process, which set up its network.
    ///
    /// Root inside the sandbox may not change the kernel's settings, not even those of its own network.
    private static func need(_ script: String, in namespace: Namespace) async throws {
        let first = [
            "nsenter", "--preserve-credentials", "-t", "\(namespace.processID)", "-U", "-n", "-m", "-p", "--",
        ]
        let result = try await HostCommand.run(first + ["sh", "-ec", script], deadline: .seconds(20))
        try #require(result.succeeded, "\(result.errorText)")
    }
}
