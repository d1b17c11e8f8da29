import Boundary
import Foundation
import Testing

@testable import Machines

/// Which hosts give containers their controllers, on folders that look like a cgroup hierarchy.
struct ResourceLimitsTests {
    private static let all = "cpuset cpu io memory pids"
    private static let manager = "user.slice/user-1000.slice/user@1000.service"
    private static let login = "user.slice/user-1000.slice/session-1.scope"

    /// The obstacle for a process in `own`; each cgroup has the controllers that `groups` gives it, or else all.
    private func obstacle(
        in own: String, of user: uid_t = 1000, hasSystemd: Bool = true, groups: [String: String] = [:]
    ) throws -> ResourceLimits.Obstacle? {
        let top = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString)/cgroup").path
        defer { try? FileManager.default.removeItem(atPath: ControlGroup(path: top).parent.path) }
        for names in [own, Self.manager].map({ $0.split(separator: "/") }) {
            for depth in 0...names.count {
                let name = names.prefix(depth).joined(separator: "/")
                try HostFiles.makePrivateFolder("\(top)/\(name)")
                try HostFiles.write(groups[name] ?? Self.all, to: "\(top)/\(name)/cgroup.controllers")
                for file in ["cgroup.procs"] + (depth == 0 ? [] : ["cgroup.type"]) {
                    try HostFiles.write("", to: "\(top)/\(name)/\(file)")
                }
            }
        }
        return ResourceLimits.obstacle(
            in: ControlGroup(path: own.isEmpty ? top : "\(top)/\(own)"), user: user, hasSystemd: hasSystemd)
    }

    @Test func aHybridHostAndARaspberryPiLackSome() throws {
        #expect(try obstacle(in: Self.login, groups: ["": ""]) == .notOnHost(ResourceLimits.controllers))
        #expect(try obstacle(in: Self.login, groups: ["": "cpuset cpu io pids"]) == .notOnHost(["memory"]))
    }

    @Test func aUserHasWhatIsDelegatedToHisSystemd() throws {
        let debian = [Self.manager: "cpu memory pids"]
        #expect(try obstacle(in: Self.login, groups: debian) == .notDelegated(["cpuset"]))
        #expect(try obstacle(in: Self.login, of: 0, groups: debian) == nil)
        #expect(try obstacle(in: Self.login) == nil)
    }

    @Test func withoutSystemdOnlyTheRootAndTheCgroupOfSetUpPassThemOn() throws {
        let none = ResourceLimits.Obstacle.notDelegated(ResourceLimits.controllers)
        #expect(try obstacle(in: "job", hasSystemd: false) == none)
        #expect(try obstacle(in: "recovery-drills-1000/\(ControlGroup.leaf)", hasSystemd: false) == nil)
        #expect(try obstacle(in: "", of: 0, hasSystemd: false) == nil)
    }

    @Test(arguments: [("low 0\nmax 9\noom 0\noom_kill 1\n", false), ("max 9\noom 2\noom_kill 0\n", true)])
    func onlyTheMachinesOwnLimitIsAShortage(events: String, isShort: Bool) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path
        try HostFiles.makePrivateFolder(folder)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try HostFiles.write(events, to: "\(folder)/memory.events.local")
        #expect(ControlGroup(path: folder).hasRunOutOfMemory == isShort)
    }
}
