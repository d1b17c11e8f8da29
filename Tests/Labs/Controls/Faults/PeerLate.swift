import Machines

@testable import DrillKit
@testable import ProfileLab

/// A machine is lost, and one of its peers in the volume is late to connect to the new one.
///
/// A connection between two of GlusterFS's managers goes one way. So the new machine reaches everybody and takes all to
/// be connected, while that peer refuses any change of the volume. By chance this lasts for seconds, here for half a minute.
struct PeerLate: CompoundFault {
    let fault: any Fault
    let condition = "a peer finds the new one late"
    private let peer: String

    init(_ peer: String, after loss: any Fault) {
        self.peer = peer
        fault = loss
    }

    /// Keeps the peer from calling the manager of the machine that is about to be lost.
    func makeSo(in lab: Lab) async throws {
        try await lab.sandbox.machine(peer).mustRun(
            ["sh", "-ec", Self.script, "-", target], failing: "its calls to \(target) cannot be held back")
    }

    /// Forbids calls to glusterd's port on a machine, until 30 s after that machine has made a new one itself.
    private static let script = #"""
        address=$(getent hosts "$1" | cut -d ' ' -f 1)
        ip rule add priority 77 to "$address" ipproto tcp dport 24007 prohibit
        cat >/run/peer-late <<'END'
        callers() { ss -Hn --tcp state established sport = :24007 dst "$1" | awk '{ print $4 }'; }
        known=$(callers "$1")
        until callers "$1" | grep -qvxF "$known"; do sleep 2; done
        sleep 30
        ip rule delete priority 77
        END
        systemd-run --quiet --collect sh /run/peer-late "$address"
        """#
}
