import Machines

/// One way to build the disks of virtual machines.
protocol DiskSource {
    /// How long the lab may take to become healthy after a cold boot.
    var healthyWithin: Duration { get }

    /// The cache entry with `disk.raw`, `vmlinuz` and `initrd`, and the entries that it was made of.
    func blank() async throws -> (CacheEntry, parts: [CacheEntry])

    /// The cache entry with `safe/` and each machine's disk, and the digests of `image` and `plays`.
    func provisioned(with runtime: QEMURuntime) async throws -> (CacheEntry, digests: [String: String])

    /// Whether a checkpoint's `image` and `plays` digests still match the profile's files.
    func isCurrent(_ checkpoint: Checkpoint) throws -> Bool
}
