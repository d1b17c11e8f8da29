import Boundary
import Foundation
import Machines
import Synchronization
import TestSupport
import Testing

@testable import ContainerProvider

@Suite(.slow) struct CheckpointTests {
    @Test func aRestoreAwakensAndChecksOnceAndSetsNoClock() async throws {
        let (builder, lab) = try TinyLab.builder()
        let checkpoint = try await builder.checkpoint()
        let (sandbox, stages) = try await Stages.collecting {
            try await builder.restore(checkpoint, purpose: "a test", use: .visit)
        }
        await sandbox.close()
        #expect(lab.calls.withLock { $0 } == ["awaken", "verifyHealthy", "handOver"])
        #expect(stages[.clocks] == nil)
        #expect(checkpoint.description.provider == "containers" && checkpoint.virtualization == nil)
        await #expect(throws: MachineError.self) {
            try await builder.restore(checkpoint, purpose: "a test", clockOffset: .seconds(60))
        }
    }

    @Test func nothingThatAMachineDoesReachesTheCheckpointOrTheSandboxBeside() async throws {
        try await TinyLab.with { _, first, _ in
            try await TinyLab.with { _, second, _ in
                let program = TinyLab.sharedProgram
                try await first.shell(
                    """
                    for file in /srv/data/note /var/lib/containerd/meta.db /usr/local/bin/greet /etc/issue; do
                        echo changed >$file
                    done
                    mv /srv/data /srv/moved
                    (echo changed >\(program) || chmod 777 \(program) || chown 0 \(program)) 2>/dev/null || true
                    rm \(program)
                    """)
                #expect(
                    try await second.shell(
                        "cat /srv/data/note; greet; head -qc 3 \(program) /var/lib/containerd/meta.db")
                        == "provisioned\nhello\npppddd")
                #expect(try await second.shell("stat -c %a \(program)") == "755")
            }
        }
        try await TinyLab.builder().builder.checkpoint().verify()
    }

    @Test func writtenZerosAndHolesAreRestoredAsTheyWere() async throws {
        try await TinyLab.with { _, one, _ in
            let found = try await one.run("python3", "-c", MixedFile.describing, TinyLab.mixedFile)
            #expect(found.stdout == MixedFile.description, "\(found.stderr)")
        }
    }

    @Test(arguments: [
        DebianImage(suite: "--help", packages: [], user: "pi"),
        DebianImage(suite: "bookworm", packages: [], user: "root"),
        DebianImage(suite: "bookworm", packages: ["git curl"], user: "pi"),
    ])
    func aWrongNameInAnImageIsRefused(_ image: DebianImage) {
        #expect(throws: MachineError.self) { try image.check() }
    }
}
