import Boundary
import Evidence
import Foundation
import Machines

/// What a sandbox takes of its host while nobody uses it, from `/proc` (proc(5)).
struct IdleCost {
    /// The processor time of all its processes, divided by the time that passed.
    let cores: Double
    /// The proportional set size (PSS) of these processes: a page that several of them share counts once.
    let memoryMB: Int

    init(of sandbox: Sandbox, over duration: Duration) async throws {
        let before = Self.ticks(of: Self.processes(of: sandbox))
        try await Task.sleep(for: duration)
        let processes = Self.processes(of: sandbox)
        cores =
            Double(Self.ticks(of: processes) - before) / Double(sysconf(Int32(_SC_CLK_TCK)))
            / duration.seconds
        memoryMB =
            processes.compactMap { Self.read("smaps_rollup", of: $0).firstMatch(of: /\nPss: +([0-9]+)/) }
            .reduce(0) { $0 + (Int($1.1) ?? 0) } / 1024
    }

    /// The processes in the sandbox's network namespace and their descendants, which include the machines' processes.
    private static func processes(of sandbox: Sandbox) -> Set<Int32> {
        func namespace(_ pid: Int32) -> String? {
            try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\(pid)/ns/net")
        }
        let own = namespace(sandbox.namespace.processID)
        var found: Set<Int32> = []
        var pending = HostProcesses.all.filter { namespace($0) == own }
        while let pid = pending.popLast() {
            guard found.insert(pid).inserted else { continue }
            let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(pid)/task")) ?? []
            pending += threads.flatMap { read("task/\($0)/children", of: pid).split(separator: " ") }
                .compactMap { Int32($0) }
        }
        return found
    }

    /// User and system time, with that of children that have ended.
    private static func ticks(of processes: Set<Int32>) -> Int {
        processes.reduce(0) { sum, pid in
            let fields = read("stat", of: pid).split(separator: ")").last?.split(separator: " ") ?? []
            return fields.dropFirst(11).prefix(4).reduce(sum) { $0 + (Int($1) ?? 0) }
        }
    }

    private static func read(_ file: String, of pid: Int32) -> String {
        (try? String(contentsOfFile: "/proc/\(pid)/\(file)", encoding: .utf8)) ?? ""
    }
}
