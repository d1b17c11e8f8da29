import Foundation

/// The processes of this host, as `/proc` shows them (proc(5)).
package enum HostProcesses {
    /// The pids of all processes.
    package static var all: [Int32] {
        ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).compactMap { Int32($0) }
    }

    /// The name of the program that a process runs.
    package static func program(of processID: Int32) -> String? {
        HostFiles.text("/proc/\(processID)/comm").map { String($0.dropLast()) }
    }

    /// The children of a single-threaded process, as the kernel lists them.
    package static func children(of processID: Int32) -> [Int32] {
        (HostFiles.text("/proc/\(processID)/task/\(processID)/children") ?? "")
            .split(separator: " ").compactMap { Int32($0) }
    }

    /// Whether a process is an `nsenter`, whose one child runs in the namespaces that it entered.
    static func isEntrance(_ processID: Int32) -> Bool { program(of: processID) == "nsenter" }

    /// Every `nsenter` that entered the namespaces of a process.
    package static func entrances(to target: Int32) -> [Int32] {
        all.filter {
            isEntrance($0) && HostFiles.text("/proc/\($0)/cmdline")?.contains("\0-t\0\(target)\0") == true
        }
    }
}
