import Boundary
import Foundation
import Machines
import TestSupport
import Testing

@testable import ContainerProvider

@Suite(.slow) struct CleanupTests {
    /// The cgroup of a sandbox, as the first process of one of its machines shows it.
    private static func cgroup(of machine: any Machine) async throws -> String {
        let systemd = try #require(await (machine as? ContainerMachine)?.systemd)
        let own = ControlGroup.folder(
            of: HostFiles.text("/proc/\(systemd)/cgroup") ?? "",
            mounts: HostFiles.text("/proc/self/mountinfo") ?? "")
        return String(try #require(own?.split(separator: "/machine-").first))
    }

    @Test func aClosedSandboxLeavesNoFileAndNoCgroup() async throws {
        var paths: [String] = []
        try await TinyLab.with { sandbox, one, _ in
            paths = [sandbox.folder, try await Self.cgroup(of: one)]
            try await one.pause()
            #expect(paths.allSatisfy(exists))
        }
        #expect(paths.filter(exists) == [])
    }

    @Test func aKilledRunnerLeavesNoProcessAndTheNextStartRemovesTheRest() async throws {
        _ = try await TinyLab.builder().builder.checkpoint()
        let scratch = try Scratch()
        await #expect(processExitsWith: .signal(SIGKILL)) { [folder = scratch.path as String] in
            let builder = try TinyLab.builder(runs: .open(environment: ["DRILL_RUNS": folder])).builder
            let sandbox = try await builder.restore(builder.checkpoint(), purpose: "killed")
            try await HostFiles.write(CleanupTests.cgroup(of: sandbox.machine("one")), to: "\(folder)/cgroup")
            try await sandbox.machine("one").pause()
            withExtendedLifetime(sandbox) { _ = raise(SIGKILL) }
        }
        let cgroup = try #require(HostFiles.text(scratch("cgroup")))
        try await ControlGroup(path: cgroup).waitUntilEmpty()
        try await eventually("no process has a mount of the sandbox", within: .seconds(60)) {
            HostProcesses.all.contains { pid in
                MountEntry.all(of: "\(pid)").contains { $0.root.contains(scratch.path.dropFirst(4)) }
            } ? nil : ()
        }
        // Only systemd removes it before the next start.
        #expect(exists(cgroup) || cgroup.contains(".scope/"))

        let runs = try RunFolders.open(environment: ["DRILL_RUNS": scratch.path])
        let report = try await Reaper(runs: runs).reap()
        #expect(
            report.message?.wholeMatch(of: /removed 1 dead sandbox \(s-\w+: killed\)/) != nil, "\(report)")
        #expect(runs.sandboxes == [])
        #expect(!exists(cgroup))
    }

    @Test func theCacheVerifiesAndPrunesATreeOfSubordinateIDs() async throws {
        let scratch = try Scratch()
        let cache = try Cache.standard(environment: ["DRILL_CACHE": scratch("cache")])
        let scripts = Scripts(in: scratch.path)
        try scripts.write()
        func asMachineRoot(in entry: String, _ script: String) async throws {
            let said = try await HostCommand.run(
                SubordinateIDs.current().asRoot
                    + scripts.machine("as-root", ContainerImage.layer(in: entry), "sh", "-ec", script),
                deadline: .seconds(60))
            try #require(said.succeeded, "\(said.lastWords)")
        }
        _ = try await cache.entry(kind: "image", key: CacheKey()) {
            try await asMachineRoot(
                in: $0,
                "mkdir -m 700 own; echo one >own/file; touch -d @1 own/file; ln -s / link; chown -R 999 own")
        }
        let item = try #require(try cache.list().first)
        #expect(item.bytes > 0)
        #expect(try await cache.damage(of: item, deep: true) == nil)

        try await asMachineRoot(in: item.path, "echo two >own/file; touch -d @1 own/file")
        #expect(try await cache.damage(of: item, deep: true) == "root.tree: its files have changed")
        try await asMachineRoot(in: item.path, "rm link")
        #expect(try await cache.damage(of: item, deep: false) != nil)

        #expect(try await cache.prune(.all).count == 1)
        #expect(!exists(item.path))
    }
}
