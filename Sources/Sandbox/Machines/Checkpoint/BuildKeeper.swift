import Boundary
import Synchronization

/// Takes over the sandbox of a bring-up that has failed, which would otherwise be ended.
///
/// Machines end with the process that started them, so a command that wants them kept has another process build.
package final class BuildKeeper: Sendable {
    /// The machines of a bring-up that has failed.
    package struct Kept: Sendable {
        /// Their sandbox, which the keeper's owner must close.
        package let sandbox: Sandbox
        /// What they were made from; it also keeps the files that the sandbox sees in the cache.
        package let builder: CheckpointBuilder
        /// Whether the plays had succeeded, and the lab did not come back from a boot.
        package let isProvisioned: Bool
    }

    /// A way to have another process build a checkpoint.
    ///
    /// It is a type of its own because a release build of Swift 6.3 crashes when a task-local value is a bare async closure.
    package struct Elsewhere: Sendable {
        let build: @Sendable (CheckpointBuilder) async throws -> Void

        /// Wraps the closure, which returns once the checkpoint is in the cache.
        package init(_ build: @escaping @Sendable (CheckpointBuilder) async throws -> Void) {
            self.build = build
        }
    }

    /// If set, a builder whose checkpoint is not in the cache has it built there.
    @TaskLocal package static var elsewhere: Elsewhere?
    /// The keeper of this task's bring-ups, if they have one.
    @TaskLocal package static var current: BuildKeeper?

    private let taken = Mutex<Kept?>(nil)

    /// Makes a keeper that has nothing yet.
    package init() {}

    /// What it has taken over; nil if the bring-up did not get as far as running machines.
    package var kept: Kept? { taken.withLock(\.self) }

    fileprivate func take(_ kept: Kept) { taken.withLock { $0 = kept } }
}

extension CheckpointBuilder {
    /// Runs what the profile does with new machines; if that fails, they go to the keeper or are ended.
    func attempt(on sandbox: Sandbox, isProvisioned: Bool, _ body: () async throws -> Void) async throws {
        do {
            try await body()
        } catch {
            let explained = sandbox.explaining(error)
            if let keeper = BuildKeeper.current, !Task.isCancelled, sandbox.namespace.isOpen {
                keeper.take(.init(sandbox: sandbox, builder: self, isProvisioned: isProvisioned))
            } else {
                await sandbox.close()
            }
            throw explained
        }
    }
}
