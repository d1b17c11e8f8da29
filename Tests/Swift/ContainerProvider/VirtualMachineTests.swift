import Boundary
import Foundation
import Machines
import QEMUProvider
import Testing

/// The same profile on virtual machines, which takes minutes under emulation.
@Suite(
    .enabled(
        if: ProcessInfo.processInfo.environment["VMS"] == "1", "on purpose: VMS=1 asks for virtual machines"))
struct VirtualMachineTests {
    @Test func filesThatWereProvisionedAsContainersBootAndAreRestoredWithTheirMemory() async throws {
        let builder = try TinyLab.builder(provider: VirtualMachines()).builder
        let checkpoint = try await builder.checkpoint()
        #expect(
            checkpoint.description.strength == .disksAndMemory && checkpoint.description.provider == "qemu")
        #expect(try builder.isCurrent(checkpoint))
        try await builder.restore(checkpoint, purpose: "a test", use: .visit).closing { sandbox in
            let (one, two) = try (sandbox.machine("one"), sandbox.machine("two"))
            #expect(
                try await two.shell("hostname; nproc; greet; cat /srv/data/note")
                    == "two\n2\nhello\nprovisioned")
            #expect(
                try await one.shell("stat -c '%U %a' /srv/data/note \(TinyLab.sharedProgram)")
                    == "tester 644\nroot 755")
            #expect(
                try await one.shell(
                    "test ! -e /etc/issue.net; systemctl is-system-running || systemctl --failed")
                    == "running")
            #expect(try await one.shell("echo $HOME $LANG") == "/root C.UTF-8")
            try await one.shell("modprobe -a overlay veth bridge br_netfilter nf_tables xt_conntrack")
            try await one.waitUntilItReaches("two.home")

            try await one.layOutSentinel()
            try await one.cutPower()
            #expect(try await one.readSentinel().isOfAPowerCut)
            async let booted: Void = one.powerOn(deadline: .seconds(600))
            try await two.replace(deadline: .seconds(600))
            try await booted
            #expect(try await two.shell("test ! -e /srv/data; hostname") == "two")
            try await two.waitUntilItReaches("one")
            try await one.waitUntilItReaches("two.home")
        }
    }
}
