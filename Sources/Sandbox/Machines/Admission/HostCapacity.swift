import Foundation

/// What this host has for sandboxes.
package struct HostCapacity: Sendable {
    /// The host's total memory, in mebibytes.
    var memoryMB: Int
    /// What could be taken now without swapping, in mebibytes (`MemAvailable`).
    package var availableMB: Int
    var cores: Int

    /// How much of the host's memory all sandboxes together may have, in mebibytes.
    var sandboxesMB: Int { memoryMB - LabPlan.hostReserveMB }

    /// The capacity of this host now.
    package static func current() -> HostCapacity {
        let cores = ProcessInfo.processInfo.activeProcessorCount
        let meminfo = FileManager.default.contents(atPath: "/proc/meminfo") ?? Data()
        let physical = Int(ProcessInfo.processInfo.physicalMemory >> 20)
        let text = String(decoding: meminfo, as: UTF8.self)
        return HostCapacity(
            memoryMB: field("MemTotal", of: text) ?? physical,
            availableMB: field("MemAvailable", of: text) ?? physical, cores: cores)
    }

    /// The value of a line of /proc/meminfo, such as `MemAvailable:   12345 kB`, in mebibytes.
    static func field(_ name: String, of meminfo: String) -> Int? {
        let line = meminfo.split(separator: "\n").first { $0.hasPrefix("\(name):") }
        return line?.split(separator: " ").dropFirst().first.flatMap { Int($0) }.map { $0 / 1024 }
    }
}
