import Boundary
import DrillManifest
import Foundation
public import Machines

/// The sandboxes that exist on this host, whichever process owns them.
public struct SandboxRoll: Sendable {
    /// One sandbox.
    public struct Entry: Sendable {
        /// The sandbox's id.
        public let id: String
        /// Its folder on this host.
        public let folder: String
        /// The record that its owner wrote; nil if there is no readable record.
        public let record: LeaseRecord?
        /// Whether its owner is alive; if not, the next start removes the sandbox.
        public let isOwned: Bool

        /// The names of its machines, sorted.
        public var machines: [String] {
            if let machines = record?.machines { return machines.sorted() }
            let shared = RunFolders.shared(in: folder)
            let names = (try? FileManager.default.contentsOfDirectory(atPath: shared)) ?? []
            return names.filter { (try? SharedPath("\(shared)/\($0)/overlay.qcow2").exists()) == true }
                .sorted()
        }

        /// How to get in; nil if its owner is dead or has not opened it to visitors.
        public var wayIn: WayIn? { isOwned ? WayIn(folder: folder) : nil }

        /// The file that holds the sandbox; removing it ends the hold.
        public var holdFile: String { "\(folder)/hold" }

        /// Whether it is held: by KEEP=1, because its drill did not pass, or because its bring-up has failed.
        public var isKept: Bool { FileManager.default.fileExists(atPath: holdFile) }

        /// Whether it is the one of `drillctl up`.
        public var isSupervised: Bool { record?.purpose == SandboxRoll.supervised }
    }

    /// The purpose that the lease of a `drillctl up` sandbox names.
    public static let supervised = "drillctl up"

    /// All sandboxes, by id.
    public let entries: [Entry]

    /// Looks into a folder of runs.
    public init(runs: RunFolders) {
        entries = runs.sandboxes.map { id in
            Entry(
                id: id, folder: runs.folder(of: id), record: runs.record(of: id), isOwned: runs.isHeld(id))
        }
    }

    /// The sandboxes of `drillctl up` whose supervisor is alive.
    public var up: [Entry] { entries.filter { $0.isSupervised && $0.isOwned } }

    /// The sandbox with this id.
    ///
    /// - Throws: ``DrillError`` with the ids that there are.
    public func entry(_ id: String) throws -> Entry {
        guard let entry = entries.first(where: { $0.id == id }) else {
            let known = entries.isEmpty ? "none exists" : entries.map(\.id).joined(separator: ", ")
            throw DrillError("there is no sandbox \(id)", lastSeen: known, next: "see `drillctl list`")
        }
        return entry
    }

    /// The sandbox to get into: the one with this id, or without an id the only one of this project that is open.
    ///
    /// - Throws: ``DrillError`` if that one is not open, or if without an id none or several are.
    public func open(_ id: String?) throws -> (entry: Entry, way: WayIn) {
        if let id {
            let entry = try entry(id)
            guard let way = entry.wayIn else {
                throw DrillError(
                    "sandbox \(id) cannot be entered",
                    lastSeen: entry.isOwned
                        ? "it is busy: \(entry.record?.purpose ?? "?")" : "the process that owns it has died",
                    next: entry.isOwned
                        ? "wait until `drillctl list` shows it as up or held" : "run `drillctl reap`")
            }
            return (entry, way)
        }
        var open = entries.filter(\.isOfThisProject).compactMap { entry in entry.wayIn.map { (entry, $0) } }
        // Prefer a running lab to one that is still being built.
        if !open.allSatisfy(\.0.isBeingBuilt) { open.removeAll(where: \.0.isBeingBuilt) }
        guard let only = open.first else {
            throw DrillError("no lab is up", next: "run `drillctl up`")
        }
        guard open.count == 1 else {
            throw DrillError(
                "several sandboxes are open", lastSeen: open.map(\.0.id).joined(separator: ", "),
                next: "name one with --sandbox")
        }
        return only
    }
}
