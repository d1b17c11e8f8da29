import Boundary
import Foundation
import Machines
import TestSupport
import Testing

@testable import QEMUProvider

@Suite(.slow) struct PackedDiskTests {
    @Test(arguments: ["image", #"an "odd" name"#])
    func writtenZerosAndHolesArePackedAsTheyWere(_ name: String) async throws {
        let scratch = try Scratch()
        let script = """
            cd "$0"; PATH=$PATH:/usr/sbin
            mkdir -p disk root/proc root/dev
            for folder in proc dev; do mount -t tmpfs tmpfs root/$folder; done
            \(MixedFile.script(making: "root/\(name)"))
            bash -c "$1" pack.sh "$2" 16
            e2fsck -fn disk/disk.raw >&2
            debugfs -R "cat $3" disk/disk.raw | cmp - root/'\(name)' >&2
            debugfs -R "dump_extents -l $3" disk/disk.raw
            """
        let quoted = "\"\(name.replacing("\"", with: "\"\""))\""
        let packed = try await HostCommand.run(
            ["unshare", "--map-root-user", "--mount", "bash", "-ec", script, scratch.path]
                + [PackedDisks.packScript, PackedDisks.zerosScript, quoted], deadline: .seconds(60))
        try #require(packed.succeeded, "\(packed.errorText)")

        // A line has the level, the entry, the file's blocks, the disk's blocks, their number and flags.
        let blocks = packed.text.matches(of: /(\d+) - +(\d+) +\d+ - +\d+ +\d+ *\n/)
            .flatMap { (Int($0.1) ?? 0)...(Int($0.2) ?? 0) }
        #expect(blocks == Array(0..<256) + Array(512..<768), "\(packed.text)")
    }
}
