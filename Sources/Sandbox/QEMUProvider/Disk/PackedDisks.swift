import Boundary
import ContainerProvider
import EmbeddedPython
import Foundation
import Machines

/// The disks of virtual machines: the plays run on containers, whose files are then packed.
///
/// So no play runs under emulation, and both providers drill the same files. Plays that need a kernel run on the VMs.
struct PackedDisks {
    let builder: CheckpointBuilder
    /// Under emulation, a Kubernetes lab takes six minutes on an idle host.
    let healthyWithin = Duration.seconds(15 * 60)

    private static let kernelScript = String(decoding: PackageResources.kernel_sh, as: UTF8.self)
    static let packScript = String(decoding: PackageResources.pack_sh, as: UTF8.self)
    static let zerosScript = Python.Machines.zeros
    private static let bootFiles = ["vmlinuz", "initrd"]

    /// The cache entry with `disk.raw`, `vmlinuz` and `initrd`, and the entries that it was made of.
    func blank() async throws -> (CacheEntry, parts: [CacheEntry]) {
        let image = try await ContainerImage(for: builder)
        let kernel = try await kernel(for: image.system)
        let parts = image.entries + [kernel]
        var key = try packingKey(of: parts)
        key.add("hosts", string: builder.plan.hostsFile)
        let entry = try await build("blank-disk", key, step: "pack a blank disk") { job in
            try await pack("disk", over: parts, hosts: builder.plan.hostsFile, in: job)
            for file in Self.bootFiles {
                try FileManager.default.copyItem(
                    atPath: "\(kernel.path)/\(file)", toPath: "\(job.entry)/\(file)")
            }
        }
        return (entry, parts)
    }

    /// The cache entry with `safe/` and each machine's disk, and the digests of `image` and `plays`.
    func provisioned(with runtime: QEMURuntime) async throws -> (CacheEntry, digests: [String: String]) {
        if builder.plan.playsNeedVMs { return try await provisionedOnVMs(with: runtime) }
        let frozen = try await ContainerMachines().checkpoint(for: builder)
        let parts = Array(runtime.image.dropLast())
        let key = try packingKey(of: parts + [frozen.entry])
        let entry = try await build("provisioned", key, step: "pack the machines' disks") { job in
            for machine in builder.plan.machines.map(\.name) {
                try await job.run(
                    job.scripts.archive("restore", job.disk, frozen.entry.path, machine, "--copy"))
                try await pack(machine, over: parts, hosts: nil, in: job)
            }
            try FileManager.default.copyItem(atPath: frozen.safe, toPath: "\(job.entry)/safe")
            try Site.copyKept(from: frozen.entry.path, to: job.entry)
        }
        return (entry, frozen.description.digests)
    }

    private func provisionedOnVMs(with runtime: QEMURuntime) async throws -> (
        CacheEntry, digests: [String: String]
    ) {
        let key = try builder.provisionedKey(over: runtime.image)
        let entry = try await builder.cache.entry(
            kind: "provisioned", key: key, progress: builder.progress.note, timings: builder.progress.timings
        ) { staging in
            try await builder.provision(with: runtime, into: staging)
            try builder.mustBeStill(key, builder.provisionedKey(over: runtime.image))
        }
        return (entry, ["image": runtime.blank.key, "plays": entry.key])
    }

    /// The layer that makes a Debian tree bootable, with the kernel and its initrd beside it.
    private func kernel(for debian: [CacheEntry]) async throws -> CacheEntry {
        var key = CacheKey()
        for entry in debian { try key.add(entry.kind, file: entry.manifest) }
        key.add("script", string: Self.kernelScript)
        return try await build("kernel", key, step: "add a kernel to the image") { job in
            try await job.run(Self.kernelScript, [Architecture.host.rawValue], over: debian)
            try await job.run(["mv", "\(job.disk)/upper", ContainerImage.layer(in: job.entry)])
            for file in Self.bootFiles { try await job.keep(file, as: file) }
        }
    }

    private func packingKey(of entries: [CacheEntry]) throws -> CacheKey {
        var key = CacheKey()
        for entry in entries { try key.add(entry.kind, file: entry.manifest) }
        key.add("script", string: Self.packScript + Self.zerosScript)
        key.add("size", string: "\(builder.plan.diskMB)")
        return key
    }

    /// Packs the job's disk, over the layers, into `NAME.raw`.
    private func pack(_ name: String, over layers: [CacheEntry], hosts: String?, in job: Job) async throws {
        let arguments = [Self.zerosScript, "\(builder.plan.diskMB)", hosts].compactMap(\.self)
        try await job.run(Self.packScript, arguments, over: layers)
        try await job.keep("disk.raw", as: "\(name).raw")
        try await Disk.remove(job.disk)
    }

    private func build(
        _ kind: String, _ key: CacheKey, step: String, _ body: @Sendable (Job) async throws -> Void
    ) async throws -> CacheEntry {
        try await builder.cache.entry(
            kind: kind, key: key, progress: builder.progress.note, timings: builder.progress.timings
        ) { staging in
            let job = Job(entry: staging, name: "to \(step)", ids: try .current(), progress: builder.progress)
            try job.scripts.write()
            try await builder.progress.step(step) { try await body(job) }
            try await Disk.remove(job.work)
        }
    }

    /// Work on a machine's files, outside any sandbox, for a cache entry that is being built.
    private struct Job {
        let entry: String
        let name: String
        let ids: SubordinateIDs
        let progress: BringUp

        var work: String { "\(entry)/work" }
        var disk: String { "\(work)/disk" }
        var scripts: Scripts { Scripts(in: work) }

        func run(_ command: [String]) async throws {
            try await ImageRecipe(name: name, command: command, over: ids).run(progress: progress)
        }

        /// Runs a script as the machine's root, with the disk over these layers, the lowest first.
        func run(_ script: String, _ arguments: [String], over layers: [CacheEntry]) async throws {
            let files = MachineFiles(layers: layers, disk: disk)
            try await run(scripts.withRoot(of: files, ["bash", "-c", script, "recipe"] + arguments))
        }

        /// Moves a script's output file into the cache entry, and makes this user its owner.
        func keep(_ file: String, as name: String) async throws {
            try await run([
                "sh", "-ec", #"chown -h 0:0 "$0"; mv "$0" "$1""#, "\(disk)/\(file)", "\(entry)/\(name)",
            ])
        }
    }
}
