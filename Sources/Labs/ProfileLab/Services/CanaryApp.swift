import Boundary
import Foundation
import Machines

/// The canary: an app that uses all of the lab, as the lab's other apps do.
///
/// It has rows in the database, uploads on the volume, and a database password that Vault leases to it.
struct CanaryApp: Sendable {
    /// The name and the address on the sandbox's network that move with it from machine to machine.
    static let name = "app"
    static let address = "10.77.0.10"
    static let port = 8443
    /// The unit that runs it.
    private static let unit = "canary"
    /// The unit that leases its password.
    static let agent = "canary-agent"

    private let sandbox: Sandbox
    private let client: HTTPClient

    init(in sandbox: Sandbox) throws {
        self.sandbox = sandbox
        client = try HTTPClient(
            socket: sandbox.socket(of: Self.name, port: Self.port), base: "https://\(Self.name):\(Self.port)",
            authority: "\(sandbox.safe)/ca.pem", prod: sandbox.namespace.layout.prod)
    }

    /// The app's own report: for each part that it needs, `ok` or what is wrong with it.
    ///
    /// It tries its database for up to 25 s and then the volume for up to 15 s, so a much shorter deadline would hide its
    /// report.
    ///
    /// - Throws: `HTTPError` when it does not answer.
    func health() async throws -> [String: String] {
        let answer = try await client.send("GET", "/healthz", deadline: .seconds(60))
        return (try? JSONDecoder().decode([String: String].self, from: Data(answer.body))) ?? [:]
    }

    /// Waits until the app works with everything that it needs.
    func becomesHealthy(within deadline: Duration) async throws {
        try await eventually("the app is healthy", within: deadline, every: .guestPace) {
            let said = try await health()
            guard !said.isEmpty, said.values.allSatisfy({ $0 == "ok" }) else {
                throw NotYet(said.inOneLine)
            }
        }
    }

    /// Waits until the app reports that it lacks its `database` or its `volume`; returns its words.
    func misses(_ part: String, within deadline: Duration) async throws -> String {
        try await eventually("the app reports an error for its \(part)", within: deadline, every: .guestPace)
        {
            let said = try await health()
            guard let words = said[part], words != "ok" else { throw NotYet(said.inOneLine) }
            return words
        }
    }

    /// Waits until one machine has the app, its agent and its address, and no other has any of them; returns its name.
    ///
    /// Two machines that answer to one name would take each other's writes without knowing it. An app without its agent
    /// works only until its lease ends, ten minutes later.
    func runsInOnePlace(within deadline: Duration) async throws -> String {
        // Few programs, because starting one takes an emulated machine a tenth of a second, and longer on a busy host.
        let look = "systemctl is-active \(Self.unit) \(Self.agent); ip -o -4 address show to \(Self.address)"
        return try await eventually("the app runs in one place", within: deadline, every: .guestPace) {
            let places = try await sandbox.askEveryMachine {
                Self.parts(
                    in: try await $0.mustRun(
                        ["sh", "-c", look], failing: "it does not report whether it runs the app"))
            }
            let taken = places.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }
            guard taken.count == 1, let (name, parts) = taken.first, parts == ["app", "agent", "address"]
            else {
                let places = taken.map { "\($0.key) has \($0.value.joined(separator: " and "))" }
                throw NotYet(places.isEmpty ? "nowhere" : places.joined(separator: ", "))
            }
            return name
        }
    }

    /// Which parts of the app a machine has, read from what the commands printed.
    ///
    /// That is a line of `systemctl` for each unit, then one of `ip` if the machine has the address. An agent without
    /// the app does not count.
    static func parts(in said: String) -> [String] {
        let lines = said.split(separator: "\n", omittingEmptySubsequences: false)
        let units =
            lines.first == "active" ? ["app"] + (lines.dropFirst().first == "active" ? ["agent"] : []) : []
        return units + (lines.dropFirst(2).contains { !$0.isEmpty } ? ["address"] : [])
    }

    /// Gives the app's agent on a machine the secret-id that it waits for, with which it logs in to Vault.
    func admit(on machine: String) async throws {
        let id = try SharedPath("\(sandbox.safe)/canary_secret_id").text()
        try await sandbox.machine(machine).mustRun(
            ["install", "-m", "0600", "-o", "canary", "-g", "canary", "/dev/stdin", "/run/canary/secret_id"],
            input: id, failing: "it did not accept the app's secret-id")
    }
}
