package import Boundary

extension Sandbox {
    /// The checks that a `BoundaryProof` lacks: those of each container machine, and where default routes end.
    ///
    /// VMs need no checks of their own, because QEMU runs in the namespace that the `BoundaryProof` checks.
    ///
    /// - Throws: The error of a probe that could not be run, since nothing is proven then.
    package func proveMachines() async throws -> [BoundaryProof.Check] {
        let checks = try await askEveryMachine {
            try await ($0 as? any SharedKernelMachine)?.isolationChecks() ?? []
        }
        let ofRoutes = try await proveDefaultRoutes()
        return checks.sorted { $0.key < $1.key }.flatMap(\.value) + [ofRoutes]
    }

    /// Checks that no gateway could forward a packet, since a machine's root user can choose any gateway: the sandbox must
    /// have no link but its bridge and the machines' cables.
    private func proveDefaultRoutes() async throws -> BoundaryProof.Check {
        let started = ContinuousClock.now
        let listed = try await namespace.run(["ip", "-brief", "link", "show", "up"], deadline: .seconds(60))
        guard listed.succeeded else {
            throw MachineError("the sandbox's links could not be listed", lastSeen: listed.lastWords)
        }
        let links = listed.text.split(separator: "\n").map { String($0.prefix { $0 != "@" && $0 != " " }) }
        let others = links.filter { $0 != "lo" && $0 != "br0" && machines[$0] == nil }
        return BoundaryProof.Check(
            check: "machines: default route", ok: others.isEmpty,
            seen: others.isEmpty
                ? "it ends at the sandbox's bridge, which has no link but the machines' cables"
                : "not allowed: a link " + others.joined(separator: ", "),
            seconds: (ContinuousClock.now - started) / .seconds(1))
    }
}
