import Boundary
import Foundation

/// Decides which process builds an entry, among all that want to use it.
struct CacheClaim: Sendable {
    /// How a claim ended.
    enum Outcome: Sendable {
        /// The entry is there and intact; it stays as long as the lock is held.
        case found(FileLock)
        /// There is no entry, and this process must build it.
        case mine(FileLock)
    }

    /// What a builder writes into the lock file, for those who wait.
    struct Builder: Codable, Sendable {
        var owner: Int32
        var since: Date
    }

    let place: CachePlace

    /// Waits until the entry is there, or this process may build it.
    func take(
        within: Duration, progress: @escaping @Sendable (String) -> Void
    ) async throws -> Outcome {
        let said = Latest<String>()
        return try await eventually("\(place.title) is there or can be built", within: within) {
            do {
                if let outcome = try await attempt(progress) { return outcome }
            } catch let error as MachineError {
                throw Hopeless(error.description)
            }
            let line = waitingLine
            if said.replace(with: line) { progress(line) }
            throw MachineError(line)
        }
    }

    private func attempt(_ progress: @Sendable (String) -> Void) async throws -> Outcome? {
        if exists("\(place.folder)/\(Manifest.name)"), let use = try FileLock.attempt(place.lock, .shared) {
            guard try await damage() != nil else {
                use.touch()
                return .found(use)
            }
            use.release()
        }
        guard let lock = try FileLock.attempt(place.lock, .exclusive) else { return nil }
        do {
            if exists("\(place.folder)/\(Manifest.name)") {
                guard let damage = try await damage() else {
                    // Another process finished it just now.
                    lock.release()
                    return nil
                }
                try await setAside(because: damage, progress)
            }
            try lock.write(JSONEncoder().encode(Builder(owner: getpid(), since: Date())))
        } catch {
            lock.release()
            throw error
        }
        return .mine(lock)
    }

    private func damage() async throws -> String? {
        try await Manifest.damage(of: place.folder, key: place.key, deep: false)
    }

    private func setAside(because damage: String, _ progress: @Sendable (String) -> Void) async throws {
        try await place.setAside()
        progress("\(place.title) is damaged (\(damage)): set aside as \(place.damaged), building it again")
    }

    private var waitingLine: String {
        guard let builder = saved(Builder.self, at: place.lock) else {
            return "waiting for another process to release \(place.title)"
        }
        return "waiting for process \(builder.owner), which has been building \(place.title) "
            + "since \(builder.since.formatted(.iso8601))"
    }
}
