import Boundary
import Foundation
import Testing

/// A stand-in for a host and all that it reaches.
///
/// The host is a network namespace whose only interface is loopback, so no request can leave it. One sink answers at all
/// of its addresses with what it was sent, and notes each connection and each DNS question.
struct OutsideWorld {
    /// The prefix of a command that runs on that host.
    let onHost: [String]
    private let folder: String

    static let manifest = """
        production: {networks: [203.0.113.0/24, "2001:db8:bad::/48"], names: ["*.prod.example.test"]}
        downloads:
          hosts: ["*.example.test"]
          mirrors:
            - host.internal:8000
            - nas.test:8000
            - 10.1.1.1:8000
            - files.test:21
            - prod-mirror.test
            - prod-node.test
            - link-mirror.test
        """

    private static let names = """
        198.51.100.1 get.example.test other.test example.test get.example.test.other.test files.test
        198.51.100.1 vault.prod.example.test
        2001:db8::1 six.example.test
        203.0.113.5 prod4.example.test prod-mirror.test
        2001:db8:bad::5 prod6.example.test
        ::ffff:203.0.113.5 prod-mapped.example.test
        192.168.1.202 prod-node.test
        127.0.0.1 loop4.example.test
        ::1 loop6.example.test
        ::ffff:127.0.0.1 loop-mapped.example.test
        10.1.1.1 ten.example.test nas.test
        172.16.1.1 office.example.test
        192.168.7.1 home.example.test
        100.64.1.1 vpn.example.test
        fd00::1 private6.example.test
        ::ffff:10.1.1.1 private-mapped.example.test
        169.254.7.7 link4.example.test link-mirror.test
        ::ffff:169.254.7.7 link-mapped.example.test
        64:ff9b::a01:101 nat64.example.test
        2002:a01:101::1 6to4.example.test
        10.77.0.254 own.test

        """

    private static let host = """
        ip link set lo up
        for address in $(cut -d' ' -f1 hosts | grep -v -e ^::ffff: -e ^127 -e '^::1$' | sort -u); do
            case $address in *:*) ip address add "$address" dev lo nodad ;; *) ip address add "$address" dev lo ;; esac
        done
        echo 'nameserver 127.0.0.1' >resolv.conf
        mount --bind hosts /etc/hosts
        mount --bind resolv.conf /etc/resolv.conf
        exec /usr/bin/python3 -IS sink.py
        """

    /// Its DNS knows one name, which has a public and a private address.
    private static let sink = #"""
        import os, signal, socket, threading
        signal.alarm(900)
        def note(file, line):
            with open(file, "a") as log: print(line, file=log)
        def serve(server, port):
            while True:
                client, _ = server.accept()
                note("connections", client.getsockname()[0].removeprefix("::ffff:"))
                with client:
                    if port == 21: continue
                    request = client.recv(65536)
                    client.sendall(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%b" % (len(request), request))
        for port in 21, 80, 443, 8000:
            server = socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True)
            threading.Thread(target=serve, args=(server, port), daemon=True).start()
        dns = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        dns.bind(("127.0.0.1", 53))
        note("pid", os.getpid())
        while True:
            query, asker = dns.recvfrom(512)
            end = query.index(0, 12) + 5
            name = bytes(byte if byte > 32 else 46 for byte in query[13:end - 5]).decode()
            note("questions", name)
            addresses = ["198.51.100.1", "10.1.1.1"] if (name, query[end - 3]) == ("both.example.test", 1) else []
            records = b"".join(b"\xc0\x0c\0\1\0\1\0\0\0\x3c\0\4" + socket.inet_aton(a) for a in addresses)
            dns.sendto(query[:2] + b"\x81\x80\0\1\0" + bytes([len(addresses), 0, 0, 0, 0]) + query[12:end] + records, asker)
        """#

    /// Calls `body` with a new one, whose files are in a fixture's folder.
    static func with(in fixture: ProfileFixture, _ body: (OutsideWorld) async throws -> Void) async throws {
        try fixture.write(names, to: "hosts")
        try fixture.write(sink, to: "sink.py")
        let folder = fixture.folder.resolvingSymlinksInPath().path
        let world = Task {
            try await HostCommand.run(
                [
                    "env", "--chdir", folder, "unshare", "--map-root-user", "--net", "--mount", "sh", "-ec",
                    host,
                ],
                deadline: .seconds(900))
        }
        defer { world.cancel() }
        let pid = try await eventually("the sink listens", within: .seconds(60)) {
            HostFiles.text("\(folder)/pid").flatMap { Int($0.dropLast()) }
        }
        let onHost = ["nsenter", "--preserve-credentials", "--target", "\(pid)", "-U", "-n", "-m", "--"]
        try await body(OutsideWorld(onHost: onHost, folder: folder))
    }

    /// The address at which each connection to the sink arrived.
    var connections: [String] { lines(of: "connections") }
    /// The names that DNS was asked for.
    var questions: Set<String> { Set(lines(of: "questions")) }

    private func lines(of file: String) -> [String] {
        (HostFiles.text("\(folder)/\(file)") ?? "").split(separator: "\n").map(String.init)
    }

    /// Runs a command on the stand-in for the host, and returns what it printed.
    @discardableResult
    func run(_ command: [String]) async throws -> String {
        try await HostCommand.run(onHost + command, deadline: .seconds(60)).text
    }

    /// Where squid listens, as any user of the host can find out; nil if it does not.
    func listener() async throws -> String? {
        try await run(["ss", "-Hltn", "src", "127.0.0.1"]).firstMatch(of: /127\.0\.0\.1:\d+/).map {
            String($0.0)
        }
    }
}
