import Foundation
import Testing

@testable import Boundary

@Suite("A host that cannot hold a namespace") struct HostRequirementsTests {
    /// The messages of bwrap 0.8 and `ip tuntap` on hosts that refused them.
    @Test(arguments: [
        (
            "bwrap: Creating new namespace failed: nesting depth or /proc/sys/user/max_*_namespaces exceeded (ENOSPC)",
            "sysctl"
        ),
        ("bwrap: setting up uid map: Permission denied", "sysctl"),
        ("bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted", "sysctl"),
        ("open: Permission denied", "chmod 0666 /dev/net/tun"),
    ])
    func isToldWhatMendsIt(_ said: String, _ remedy: String) {
        let error = HostRequirements.explain("s-test", log: "something before\n\(said)\n")
        #expect(error.description.hasPrefix("this host cannot run a sandbox: "))
        #expect(error.description.contains(said))
        #expect(error.description.contains("fix it with: ") && error.description.contains(remedy))
        #expect(!error.description.contains("\n"))
    }

    @Test func `the remedy for user namespaces outlasts a reboot`() {
        #expect(HostRequirements.allowingNamespaces.hasSuffix("tee /etc/sysctl.d/60-recovery-drills.conf"))
    }

    /// The messages of `ip` and `unshare` under a bwrap that leaves them no capability.
    @Test(arguments: [
        "RTNETLINK answers: Operation not permitted", "ioctl(TUNSETIFF): Operation not permitted",
        "unshare: unshare failed: Operation not permitted",
    ])
    func `AppArmor's profile for bwrap is blamed only while it is enabled`(said: String) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "apparmor-\(UUID())").path
        try FileManager.default.createDirectory(
            atPath: "\(folder)/disable", withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        func message() -> String {
            HostRequirements.explain("s-test", log: said + "\n", appArmor: folder).description
        }
        let profile = "\(folder)/bwrap-userns-restrict"
        #expect(!message().contains("AppArmor"))
        try Data().write(to: URL(filePath: profile))
        #expect(message().contains("AppArmor's profile bwrap-userns-restrict denies"))
        #expect(message().contains("apparmor_parser -R \(profile)"))
        #expect(message().hasSuffix(HostRequirements.allowingNamespaces))
        try FileManager.default.createSymbolicLink(
            atPath: "\(folder)/disable/bwrap-userns-restrict", withDestinationPath: profile)
        #expect(!message().contains("AppArmor"))
    }
}
