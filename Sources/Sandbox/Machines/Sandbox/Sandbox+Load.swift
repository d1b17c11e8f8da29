import Boundary
import Foundation

extension Sandbox {
    /// A blocking check of whether at least half of the host's runnable threads belong to this sandbox.
    package var isOwnLoad: @Sendable () -> Bool {
        { [id, mounted = MountedPath(of: folder)] in
            var own = 0
            var all = 0
            for process in HostProcesses.all where process != getpid() {
                let threads =
                    (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/task")) ?? []
                let running = threads.count { Self.isRunning("/proc/\(process)/task/\($0)/stat") }
                guard running > 0 else { continue }
                all += running
                // A container inside a machine has none of the sandbox's mounts, but stays in its cgroup.
                let isInMachine = HostFiles.text("/proc/\(process)/cgroup")?.contains("-\(id)/") == true
                if isInMachine || mounted.map({ SandboxProcesses.sees($0, process) }) == true {
                    own += running
                }
            }
            return own > 0 && 2 * own >= all
        }
    }

    /// Whether a thread's state is `R`; the state follows the program's name in parentheses (proc_pid_stat(5)).
    private static func isRunning(_ file: String) -> Bool {
        let descriptor = open(file, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { Foundation.close(descriptor) }
        var line = [CChar](repeating: 0, count: 64)
        return read(descriptor, &line, line.count - 1) > 0 && strstr(line, ") R ") != nil
    }
}
