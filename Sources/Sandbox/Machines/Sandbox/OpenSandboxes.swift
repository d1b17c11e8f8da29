import Boundary
import Synchronization

/// The sandboxes whose namespaces this process has open, so that all can be ended at once.
package enum OpenSandboxes {
    private static let open = Mutex<[String: @Sendable () async -> Void]>([:])
    private static let opening = Mutex<Set<String>>([])
    private static let closing = Mutex(false)
    private static let didNotEnd = Mutex<Set<String>>([])

    /// Notes a sandbox that has a folder but no namespace yet.
    ///
    /// The caller must then call ``noteOpen(_:end:)`` or ``remove(_:)``.
    static func noteOpening(_ id: String) { opening.withLock { _ = $0.insert(id) } }

    /// Notes a sandbox whose namespace is open, and how to end it; a later note replaces an earlier one.
    static func noteOpen(_ id: String, end: @escaping @Sendable () async -> Void) {
        open.withLock { $0[id] = end }
        opening.withLock { _ = $0.remove(id) }
    }

    static func remove(_ id: String) {
        open.withLock { _ = $0.removeValue(forKey: id) }
        opening.withLock { _ = $0.remove(id) }
    }

    /// Notes whether a sandbox could be ended; a later attempt may succeed after one that failed.
    static func noteEnd(of id: String, succeeded: Bool) {
        didNotEnd.withLock { ids in
            if succeeded { ids.remove(id) } else { ids.insert(id) }
        }
    }

    /// The sandboxes that this process could not end.
    ///
    /// Their folders stay until their processes have ended and `drillctl reap` removes them.
    static var left: [String] { didNotEnd.withLock { $0.sorted() } }

    /// A message about the sandboxes that did not end; nil if there are none.
    package static var leftovers: String? {
        guard !left.isEmpty else { return nil }
        return
            "\(left.joined(separator: ", ")) did not stop and still exists: run 'drillctl list', then 'drillctl reap'"
    }

    /// How many sandboxes are open.
    package static var count: Int { open.withLock { $0.count } }

    /// Whether all sandboxes are being ended; errors after that are a consequence of it.
    package static var areClosing: Bool { closing.withLock(\.self) }

    /// Refuses to begin another one while all are being ended.
    ///
    /// - Throws: `CancellationError`.
    static func checkMayBegin() throws { if areClosing { throw CancellationError() } }

    /// Ends all sandboxes, including those that are still being opened, and lets no new one begin.
    ///
    /// Ctrl-C does this before the process exits.
    package static func closeAll() async {
        closing.withLock { $0 = true }
        let ended = await endAll()
        do {
            try await eventually("no sandbox is still starting", within: timeout) {
                guard opening.withLock(\.isEmpty) else { throw StillOpening() }
                return ()
            }
        } catch {
            for id in opening.withLock(\.self) { noteEnd(of: id, succeeded: false) }
        }
        // Ends the sandboxes that were opened meanwhile, without a second try for those that did not end.
        await endAll(but: ended)
    }

    private struct StillOpening: Error {}

    /// How long ``closeAll()`` waits for sandboxes that are still being opened.
    ///
    /// One that takes longer is reported as left over.
    private static let timeout = Duration.seconds(30)

    /// Ends all sandboxes except those in `ended`, and returns the ids of those that it tried to end.
    @discardableResult
    private static func endAll(but ended: Set<String> = []) async -> Set<String> {
        let ends = open.withLock { $0.filter { !ended.contains($0.key) } }
        await withTaskGroup { group in
            for end in ends.values { group.addTask { await end() } }
        }
        return Set(ends.keys)
    }
}
