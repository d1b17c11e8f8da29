import DrillManifest
package import Evidence
package import Foundation

/// The game days of an evidence folder, each with a folder of its own under `gameday/`.
package struct GameDayShelf: Sendable {
    let root: URL

    /// Uses the folder of a store; no file is created yet.
    package init(of store: EvidenceStore) { root = store.root.appending(path: "gameday") }

    /// Its path is the same each month, so that a collector can read it.
    package var metrics: URL { root.appending(path: "metrics.prom") }

    package func folder(of state: GameDayState) -> URL { root.appending(path: state.id) }

    /// The game day that began last; nil if there is none.
    ///
    /// - Throws: `DrillError` if its file cannot be read, because its results must not be dropped silently.
    package func latest() throws -> GameDayState? {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
        let file = { (name: String) in root.appending(path: "\(name)/state.json") }
        guard let name = names.filter({ FileManager.default.fileExists(atPath: file($0).path) }).max() else {
            return nil
        }
        do {
            let state = try JSONDecoder().decode(GameDayState.self, from: Data(contentsOf: file(name)))
            guard state.schema == GameDayState.currentSchema else {
                throw DrillError("its schema is \(state.schema), not \(GameDayState.currentSchema)")
            }
            return state
        } catch {
            throw DrillError(
                "the game day \(name) cannot be read: \(file(name).path)", lastSeen: "\(error)",
                next: "begin a new one with: drillctl gameday --new")
        }
    }

    /// Marks a game day as finished, once its report is written and its evidence checked; the next start begins a new one.
    package func finish(_ state: GameDayState) throws {
        var state = state
        state.finished = .now
        try save(state)
    }

    /// Writes a game day's file atomically.
    func save(_ state: GameDayState) throws {
        try FileManager.default.createDirectory(at: folder(of: state), withIntermediateDirectories: true)
        try EvidenceJSON.pretty.encode(state).write(
            to: folder(of: state).appending(path: "state.json"), options: .atomic)
    }
}
