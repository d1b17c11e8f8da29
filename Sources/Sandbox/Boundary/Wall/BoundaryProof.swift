/// The checks of a sandbox's isolation, with which every run begins.
///
/// If one of them fails, the run must not inject any fault.
package struct BoundaryProof: Sendable {
    /// One thing that was tried.
    package struct Check: Sendable {
        /// From where the check ran and what it checked, such as `operator: routes`.
        package var check: String
        /// Whether the isolation held.
        package var ok: Bool
        /// What was seen, for a person to read.
        package var seen: String
        /// Wall-clock seconds of the probe that it was part of.
        package var seconds: Double

        package init(check: String, ok: Bool, seen: String, seconds: Double) {
            self.check = check
            self.ok = ok
            self.seen = seen
            self.seconds = seconds
        }
    }

    /// All checks: from the sandbox, from the operator's root and from the harness.
    package var checks: [Check]

    /// Checks the wall from inside the namespace, from the operator's root and from the harness.
    ///
    /// - Parameters:
    ///   - root: The operator's root, probed from within when given.
    ///   - prod: The addresses that are tried.
    /// - Throws: The error of a probe that could not be run, since nothing is proven then.
    package static func prove(
        _ namespace: Namespace, operator root: OperatorRoot? = nil, prod: ProdAddresses = .lab
    ) async throws -> BoundaryProof {
        let judge = WallJudge(hostAbstractSockets: WallJudge.abstractSocketsOfHost())
        let probe = WallProbe.command(trying: prod)
        async let harness = harnessCheck()
        async let inside = namespace.run(probe, deadline: timeout)
        async let outside = probeAsOperator(namespace, root, probe)
        var checks = try judge.checks(
            WallProbe.facts(try await inside), vantage: "sandbox", mounts: namespace.layout.mounts,
            variables: [])
        if let root, let result = try await outside {
            checks += try judge.checks(
                WallProbe.facts(result), vantage: "operator",
                mounts: root.mounts + [Mount(source: root.home, target: "/home/operator")],
                variables: root.environment.keys + ["USER", "LOGNAME", "PWD"])
        }
        checks.append(await harness)
        return BoundaryProof(checks: checks)
    }

    private static func probeAsOperator(
        _ namespace: Namespace, _ root: OperatorRoot?, _ probe: [String]
    ) async throws -> CommandResult? {
        guard let root else { return nil }
        return try await HostCommand.run(
            namespace.operatorCommand(root, probe), deadline: timeout)
    }

    /// How long a probe may take on a busy host.
    private static let timeout = Duration.seconds(60)

    /// Checks that the open-socket callback refuses a transfer that has no Unix socket.
    ///
    /// 192.0.2.1 belongs to nobody (RFC 5737), in case the callback ever lets the transfer through.
    private static func harnessCheck() async -> Check {
        let result = await HTTPClient.withoutSocket("http://192.0.2.1/")
        let name = "harness: HTTP client opens Unix sockets only"
        switch result {
        case .success(let response):
            return Check(
                check: name, ok: false, seen: "an answer, \(response.status)", seconds: response.seconds)
        case .failure(let error):
            return Check(
                check: name, ok: error.rule == .unixSockets, seen: error.description, seconds: error.seconds)
        }
    }
}
