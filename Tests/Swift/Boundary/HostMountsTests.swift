import Testing

@testable import Boundary

@Suite("The host's mounts on the operator's way in") struct HostMountsTests {
    /// systemd mounts `/dev` so, and the second user namespace may not take the flag away.
    @Test func aDevWithNosuidBecomesReadOnly() async throws {
        let unshare = ["unshare", "--map-root-user", "--mount", "--"]
        let likeSystemd = #"mount -n --rbind /dev /dev; mount -n -o remount,bind,nosuid /dev; exec "$0" "$@""#
        let host = unshare + ["sh", "-ec", likeSystemd]
        let flags = ["sh", "-c", "findmnt --noheadings --output VFS-OPTIONS /dev | tail -n 1"]

        let said = try await HostCommand.run(
            host + unshare + Namespace.readOnly + flags, deadline: .seconds(30))

        #expect(said.text.hasPrefix("ro,nosuid"), "\(said.errorText)")
    }
}
