import Boundary
package import DrillLab
import DrillManifest
import Foundation
package import Machines

/// The sandboxes that exist on this host, whichever process owns them.
package struct SandboxRoll: Sendable {
    /// One sandbox.
    package struct Entry: Sendable {
        /// The sandbox's id.
        package let id: String
        /// The sandbox's folder on this host.
        package let folder: String
        /// The owning process's description of the sandbox, such as its purpose; nil if that file cannot be read.
        package let record: LeaseRecord?
        /// Whether the process that owns the sandbox is alive; if not, the next run removes the sandbox.
        package let isOwned: Bool

        /// The sorted names of the sandbox's machines.
        package var machines: [String] { record?.machines.sorted() ?? [] }

        /// The details needed to enter the sandbox; nil if its owner has exited or does not allow visitors yet.
        package var wayIn: WayIn? { isOwned ? WayIn(folder: folder) : nil }

        /// The path of a marker file that keeps the sandbox running for debugging, until `drillctl release` removes the
        /// file.
        package var holdFile: String { "\(folder)/hold" }

        /// Whether the sandbox is kept for debugging.
        ///
        /// That happens after a failed build. With KEEP=1, it also happens after a case that did not pass.
        package var isKept: Bool { FileManager.default.fileExists(atPath: holdFile) }

        /// Whether the sandbox belongs to `drillctl up`.
        package var isSupervised: Bool { record?.purpose == SandboxRoll.supervised }
    }

    /// The value of `LeaseRecord.purpose` that marks a sandbox as started by `drillctl up`.
    package static let supervised = "drillctl up"

    /// All sandboxes, sorted by id.
    package let entries: [Entry]

    /// Lists the sandboxes that have a folder in `runs`.
    package init(runs: RunFolders) {
        entries = runs.sandboxes.map { id in
            Entry(
                id: id, folder: runs.folder(of: id), record: runs.record(of: id), isOwned: runs.isHeld(id))
        }
    }

    /// The sandboxes that `drillctl up` has started, and whose owning process is still alive.
    package var up: [Entry] { entries.filter { $0.isSupervised && $0.isOwned } }

    /// Returns the sandbox with this id.
    ///
    /// - Throws: ``DrillError`` that lists the existing ids, if there is no such sandbox.
    package func entry(_ id: String) throws -> Entry {
        guard let entry = entries.first(where: { $0.id == id }) else {
            let existingIDs = entries.isEmpty ? "none exists" : entries.map(\.id).joined(separator: ", ")
            throw DrillError("there is no sandbox \(id)", lastSeen: existingIDs, next: "see `drillctl list`")
        }
        return entry
    }

    /// Finds a sandbox that a person can enter.
    ///
    /// - Parameter id: The sandbox's id, or nil for this project's only open sandbox.
    /// - Throws: ``DrillError`` if no open sandbox matches, or if several do.
    package func open(_ id: String?) throws -> (entry: Entry, way: WayIn) {
        guard let id else { return try onlyOpenSandbox() }
        let entry = try entry(id)
        if let way = entry.wayIn { return (entry, way) }
        let message = "sandbox \(id) cannot be entered"
        guard entry.isOwned else {
            throw DrillError(
                message, lastSeen: "the process that owns it has died", next: "run `drillctl reap`")
        }
        throw DrillError(
            message, lastSeen: "it is busy: \(entry.record?.purpose ?? "?")",
            next: "wait until `drillctl list` shows it as up or held")
    }

    private func onlyOpenSandbox() throws -> (entry: Entry, way: WayIn) {
        var candidates: [(entry: Entry, way: WayIn)] = []
        for entry in entries where entry.isOfThisProject {
            if let way = entry.wayIn { candidates.append((entry, way)) }
        }
        let hasRunningLab = candidates.contains { !$0.entry.isBeingBuilt }
        if hasRunningLab { candidates.removeAll(where: \.entry.isBeingBuilt) }
        guard let only = candidates.first else {
            throw DrillError("no lab is up", next: "run `drillctl up`")
        }
        guard candidates.count == 1 else {
            throw DrillError(
                "several sandboxes are open", lastSeen: candidates.map(\.entry.id).joined(separator: ", "),
                next: "name one with --sandbox")
        }
        return only
    }
}
