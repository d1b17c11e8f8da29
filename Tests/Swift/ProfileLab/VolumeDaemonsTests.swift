import Testing

@testable import ProfileLab

/// Each machine must run the three daemons that heal and check its replica.
struct VolumeDaemonsTests {
    /// What the listing printed on two machines of a healthy lab, shortened.
    private static let healthy: Set<String> = [
        "pi1: /usr/sbin/glusterfs --no-daemon --process-name=fuse --volfile-id=shared /srv/shared",
        "pi1: /usr/sbin/glusterfs -s localhost --volfile-id shd/shared --process-name glustershd --client-pid=-6",
        "pi1: /usr/sbin/glusterfs -s localhost --volfile-id gluster/bitd --process-name bitd",
        "pi1: /usr/sbin/glusterfs -s localhost --volfile-id gluster/scrub --process-name scrub",
        "pi2: /usr/sbin/glusterfs -s localhost --volfile-id shd/shared --process-name glustershd --client-pid=-6",
        "pi2: /usr/sbin/glusterfs -s localhost --volfile-id gluster/bitd --process-name bitd",
        "pi2: /usr/sbin/glusterfs -s localhost --volfile-id gluster/scrub --process-name scrub",
    ]

    @Test func allThreeOnEachAreNoComplaint() {
        #expect(VolumeDaemons.complaint(running: Self.healthy, machines: ["pi1", "pi2"]) == nil)
    }

    @Test(arguments: ["glustershd", "bitd", "scrub"])
    func theOneThatEndedIsNamed(_ daemon: String) throws {
        let running = Self.healthy.filter { !$0.hasPrefix("pi2") || !$0.contains("name \(daemon)") }
        let complaint = try #require(VolumeDaemons.complaint(running: running, machines: ["pi1", "pi2"]))
        #expect(complaint.hasPrefix("pi2: nothing "))
        #expect(complaint.hasSuffix(": \(daemon) does not run"))
    }
}
