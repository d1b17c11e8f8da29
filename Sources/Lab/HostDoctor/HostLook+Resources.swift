import Foundation
import Machines

extension HostLook {
    /// The space that an empty cache needs: image, provisioned disks, checkpoint with memory, and room to stage one of them.
    private static let neededCacheMB = 8000
    /// The space for the three overlay disks that a drill writes to.
    private static let neededRunsMB = 2000

    var resources: [HostCheck] {
        [
            memory, cores, disk("cache", cache.root, Self.neededCacheMB),
            disk("runs", runs.root, Self.neededRunsMB),
        ]
    }

    /// The size for a Mac's VM, whose own system and programs take up to 2 GiB; the sizes of Macs are multiples of 4.
    var advisedGiB: Int { (neededMemoryMB + 2048 + 4095) / 4096 * 4 }

    var memory: HostCheck {
        let free = HostCapacity.current().availableMB
        guard free >= neededMemoryMB else {
            return .missing(
                "memory", "\(free) MiB free, \(neededMemoryMB) needed",
                remedy:
                    "free some memory; on a Mac, set DRILL_VM_MEMORY=\(advisedGiB) (docs/reference/mac.md)")
        }
        return .good("memory", "\(free) MiB free, \(neededMemoryMB) needed for each sandbox")
    }

    private var cores: HostCheck {
        let count = ProcessInfo.processInfo.activeProcessorCount
        return count >= 2 ? .good("cores", "\(count)") : .note("cores", "\(count); drills may time out")
    }

    private func disk(_ name: String, _ folder: String, _ neededMB: Int) -> HostCheck {
        guard let freeMB = Disk.freeMB(at: folder) else {
            return .missing(
                "disk for \(name)", "\(folder): \(String(cString: strerror(errno)))",
                remedy: "mkdir -p \(folder)")
        }
        let seen = "\(freeMB) MiB free at \(folder), \(neededMB) needed"
        guard freeMB < neededMB else { return .good("disk for \(name)", seen) }
        let hasCheckpoint = checkpoint.state == .good
        // A cache with a checkpoint needs no more room, unless the plays were edited since.
        if name == "cache", hasCheckpoint {
            return .note(
                "disk for \(name)", "\(seen) to build the lab again",
                remedy: Disk.makeRoom)
        }
        return .missing("disk for \(name)", seen, remedy: "free some space at \(folder)")
    }
}
