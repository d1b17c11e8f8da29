import Boundary
import Synchronization

/// Takes over the sandbox of a failed bring-up, which would otherwise be ended.
///
/// Machines end with the process that started them. To keep them longer, a command lets another process do the build.
package final class BuildKeeper: Sendable {
    /// The machines of a bring-up that has failed.
    package struct Kept: Sendable {
        /// Their sandbox, which the keeper's owner must close.
        package let sandbox: Sandbox
        /// The builder that made the machines; holding it keeps the sandbox's files from being pruned from the cache.
        package let builder: CheckpointBuilder
        /// True if the plays succeeded, and the failure came later, when the lab was booted again.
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

    /// If set, a builder uses this to build a checkpoint that is not in the cache.
    @TaskLocal package static var elsewhere: Elsewhere?
    /// The keeper of this task's bring-ups, if they have one.
    @TaskLocal package static var current: BuildKeeper?

    private let taken = Mutex<Kept?>(nil)

    /// Makes a keeper that has nothing yet.
    package init() {}

    /// The machines taken over; nil if the bring-up did not get as far as running machines.
    package var kept: Kept? { taken.withLock(\.self) }

    fileprivate func take(_ kept: Kept) { taken.withLock { $0 = kept } }
}

extension CheckpointBuilder {
    /// Runs `body` for a new sandbox; if it fails, the sandbox goes to the current keeper, or else is closed.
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
