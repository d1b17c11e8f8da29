import Boundary
import Foundation

/// Keeps what is too expensive to build twice: images, provisioned disks and checkpoints.
///
/// Each entry is stored under the digest of its inputs and shared by all processes. One process at a time builds it, in
/// a folder beside its final place, and then renames that folder. So no entry is ever half-written, and none changes
/// afterwards.
package struct Cache: Sendable {
    /// Its folder, outside every checkout.
    package let root: String
    /// How many bytes it may have before a build.
    var limit: Int64 = 30 << 30

    /// How long the steps of earlier bring-ups took.
    package var timings: Timings { Timings(folder: "\(root)/timings") }

    /// The cache of this user: `$DRILL_CACHE`, or `~/.cache/recovery-drills`.
    ///
    /// - Throws: `MachineError` when the folder is not this user's alone: checkpoints hold keys and shares.
    package static func standard(
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> Cache {
        // `$HOME` comes first, as it does for `~` in a shell.
        let home = environment["HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? NSHomeDirectory()
        var cache = Cache(
            root: try PrivateFolder.open(
                "DRILL_CACHE", in: environment, otherwise: "\(home)/.cache/recovery-drills"))
        var disk = statvfs()
        if statvfs(cache.root, &disk) == 0 {
            cache.limit = min(cache.limit, Int64(clamping: disk.f_blocks * disk.f_frsize / 2))
        }
        return cache
    }

    /// Whether ``entry(kind:key:deadline:progress:build:)`` throws ``Missing`` where it would build, or wait for a build.
    @TaskLocal static var onlyFinds = false

    /// Thrown if an entry is not in the cache and ``onlyFinds`` forbids building it.
    struct Missing: Error {}

    /// The entry for a key: the one that is there, or a new one.
    ///
    /// A damaged entry is set aside and built again. If another process builds it, this one waits.
    ///
    /// - Parameters:
    ///   - kind: Such as `image`, `provisioned` or `checkpoint`.
    ///   - deadline: How long to wait for another builder; the build itself has no deadline here.
    ///   - progress: Called with a line about what is waited for, set aside or built.
    ///   - timings: Where the time of the last build is kept, if it differs from lab to lab.
    ///   - build: Fills the folder that it is given; when it throws, nothing is left of it.
    package func entry(
        kind: String, key: CacheKey, deadline: Duration = .seconds(7200),
        progress: @escaping @Sendable (String) -> Void = { _ in }, timings: Timings? = nil,
        build: (_ staging: String) async throws -> Void
    ) async throws -> CacheEntry {
        let place = CachePlace(root: root, kind: kind, key: key.digest)
        try HostFiles.makePrivateFolder("\(root)/\(kind)")
        let claim = CacheClaim(place: place)
        while true {
            let outcome: CacheClaim.Outcome
            do {
                outcome = try await claim.take(
                    within: Self.onlyFinds ? .seconds(1) : deadline, progress: progress)
            } catch is WaitError where Self.onlyFinds {
                throw Missing()
            }
            switch outcome {
            case .found(let use): return CacheEntry(place: place, use: use)
            case .mine(let lock):
                defer { lock.release() }
                guard !Self.onlyFinds else { throw Missing() }
                try await construct(
                    at: place, progress: progress, timings: timings ?? self.timings, build: build)
                // Clears the builder's record. The next pass finds the entry and takes the shared lock, as every other
                // user does.
                try lock.write(Data())
            }
        }
    }

    private func construct(
        at place: CachePlace, progress: @escaping @Sendable (String) -> Void, timings: Timings,
        build: (String) async throws -> Void
    ) async throws {
        // Removes what a killed builder left, or an entry without its manifest.
        for left in [place.staging, place.folder] where exists(left) {
            try await Disk.remove(left)
        }
        await makeRoom()
        let before = timings.last(place.kind).map { " (last time \($0.inWords))" } ?? ""
        progress("building \(place.title)\(before)")
        let started = ContinuousClock.now
        do {
            try FileManager.default.createDirectory(
                atPath: place.staging, withIntermediateDirectories: false,
                attributes: [.posixPermissions: 0o700])
            try await build(place.staging)
            let took = ContinuousClock.now - started
            // Reading a VM's disks takes minutes on a slow host.
            let heartbeat = Task {
                while true {
                    try await Task.sleep(for: .seconds(60))
                    progress("computing the digests of \(place.title) …")
                }
            }
            defer { heartbeat.cancel() }
            let trees = try await OwnedTree.describe(in: place.staging)
            try await Disk.onOwnThread {
                var manifest = try Manifest.describe(
                    place.staging, kind: place.kind, key: place.key, took: took)
                manifest.trees = trees
                try manifest.write(to: place.staging)
                guard rename(place.staging, place.folder) == 0 else {
                    throw MachineError.system("cannot rename \(place.staging)")
                }
                try Disk.flush((place.folder as NSString).deletingLastPathComponent)
            }
            timings.record(place.kind, took)
        } catch {
            let free = Disk.scarceMB(at: root)
            // Clean up in a separate task, because the build may have failed by being cancelled.
            await Task { try? await Disk.remove(place.staging) }.value
            guard let free else { throw error }
            throw MachineError(
                "the disk of \(root) is full: \(free) MB were free when building \(place.title) failed",
                lastSeen: "\(error)",
                next: "\(Disk.makeRoom), or set DRILL_CACHE to a larger disk")
        }
    }
}
