import Boundary

/// The right to boot a sandbox now, among all processes of this user.
///
/// A lab of containers mostly waits, but its boot keeps two cores busy. Boots that overlap all end late, and slow the
/// drills beside them.
struct BootTurn {
    private let lock: FileLock

    /// Waits for a turn; one sandbox may boot at a time for every two cores of the host.
    static func take(in runs: RunFolders, cores: Int = HostCapacity.current().cores) async throws -> BootTurn
    {
        let files = (0..<max(1, cores / 2)).map { "\(runs.root)/boot-\($0).lock" }
        let lock = try await eventually("other sandboxes have booted", within: .seconds(3600)) {
            for file in files {
                if let lock = try FileLock.attempt(file, .exclusive) { return lock }
            }
            return FileLock?.none
        }
        return BootTurn(lock: lock)
    }

    func release() { lock.release() }
}
