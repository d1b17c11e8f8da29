import Boundary
import Foundation

/// A cgroup of the unified hierarchy (cgroups(7)).
package struct ControlGroup: Sendable, Equatable {
    /// Its folder.
    package let path: String

    /// The cgroup with this folder.
    package init(path: String) { self.path = path }

    /// The cgroup of this process.
    package static func own() throws -> ControlGroup {
        guard let path = folder(of: HostFiles.text("/proc/self/cgroup") ?? "", mounts: mounts) else {
            throw BoundaryError.hostLacks(
                what: "this process is in no mounted cgroup v2 hierarchy", remedy: SubordinateIDs.setup)
        }
        return ControlGroup(path: path)
    }

    private static var mounts: String { HostFiles.text("/proc/self/mountinfo") ?? "" }

    /// The folder of a process's cgroup, from its `/proc/PID/cgroup` and `/proc/PID/mountinfo`.
    package static func folder(of membership: String, mounts: String) -> String? {
        guard let line = membership.split(separator: "\n").first(where: { $0.hasPrefix("0::") }) else {
            return nil
        }
        let own = line.dropFirst(3).split(separator: "/")
        for mount in mounts.split(separator: "\n") where mount.contains(" - cgroup2 ") {
            let fields = mount.split(separator: " ")
            let root = fields[3].split(separator: "/")
            guard own.starts(with: root) else { continue }
            return ([fields[4]] + own.dropFirst(root.count)).joined(separator: "/")
        }
        return nil
    }

    /// The cgroup of this name below it.
    package subscript(name: String) -> ControlGroup { ControlGroup(path: "\(path)/\(name)") }

    var name: String { URL(filePath: path).lastPathComponent }
    var parent: ControlGroup { ControlGroup(path: URL(filePath: path).deletingLastPathComponent().path) }

    /// The highest ancestor of this cgroup that this process can see.
    var top: ControlGroup { exists("\(parent.path)/cgroup.procs") ? parent.top : self }

    var isWritable: Bool { access(path, W_OK) == 0 && access("\(path)/cgroup.procs", W_OK) == 0 }

    /// Makes it, and those above it.
    package func make() throws {
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    }

    /// Stops or continues all processes in it and below it.
    package func setFrozen(_ frozen: Bool) throws { try write(frozen ? "1" : "0", to: "cgroup.freeze") }

    /// Kills all processes in it and below it at once, frozen or not.
    package func kill() throws { try write("1", to: "cgroup.kill") }

    /// Waits until no process is left in it or below it.
    package func waitUntilEmpty() async throws {
        try await eventually("\(path) is empty", within: .seconds(60), every: .milliseconds(10)) {
            HostFiles.text("\(path)/cgroup.events")?.contains("populated 1") == true ? nil : ()
        }
    }

    /// The words in one of its files; none if it has no such file.
    func words(in file: String) -> [String] {
        (HostFiles.text("\(path)/\(file)") ?? "").split(whereSeparator: \.isWhitespace).map(String.init)
    }

    func write(_ text: String, to file: String) throws {
        let descriptor = open("\(path)/\(file)", O_WRONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw MachineError.system("cannot open \(path)/\(file)") }
        defer { close(descriptor) }
        guard Foundation.write(descriptor, text, text.utf8.count) >= 0 else {
            throw MachineError.system("cannot write \(path)/\(file)")
        }
    }
}
