import Foundation
import Machines
import TestSupport
import Testing

@testable import Boundary
@testable import ContainerProvider

@Suite(.slow) struct HostTests {
    @Test func thisHostHasWhatContainersNeed() async {
        let findings = await ContainerMachines().hostChecks()
        #expect(findings.count == 6)
        for finding in findings { #expect(finding.isMet, "\(finding)") }
    }

    @Test func withoutAnImageTheStepsBeforeSystemdAreTried() async throws {
        let empty = try Cache.standard(environment: ["DRILL_CACHE": "/var/tmp/cache-\(UUID().uuidString)"])
        defer { try? FileManager.default.removeItem(atPath: empty.root) }
        #expect(try await ContainerHost.tryMachine(from: empty).hasSuffix("there is no image to boot yet"))
    }

    @Test(arguments: [
        ("ann:100000:65536\nbob:165536:65536\n", 165_536), ("1001:300000:70000", 300_000),
        ("bob:100000:1000\nbob:200000:65536", 200_000), ("bobby:100000:65536\n#bob\nbob:x:y", nil),
    ])
    func theFirstRangeThatIsLongEnoughIsTaken(_ table: String, _ first: Int?) {
        #expect(SubordinateIDs.first(in: table, of: ["bob", "1001"]) == first)
    }

    @Test(arguments: [
        ("0::/user.slice/a.scope", "/ /sys/fs/cgroup", "/sys/fs/cgroup/user.slice/a.scope"),
        ("4:memory:/other\n0::/", "/ /sys/fs/cgroup/unified", "/sys/fs/cgroup/unified"),
        ("0::/docker/abc/job", "/docker/abc /sys/fs/cgroup", "/sys/fs/cgroup/job"),
        ("0::/elsewhere", "/docker/abc /sys/fs/cgroup", nil), ("4:memory:/other", "/ /sys/fs/cgroup", nil),
    ])
    func aCgroupIsFoundBelowItsMount(_ membership: String, _ mount: String, _ folder: String?) {
        let mounts = "40 36 0:36 / /v1 rw - cgroup cgroup rw\n46 36 0:42 \(mount) rw - cgroup2 cgroup2 rw\n"
        #expect(ControlGroup.folder(of: membership, mounts: mounts) == folder)
    }
}
