import ArgumentParser
import DrillEngine
import Evidence
import Foundation
import Machines

/// Lists the sandboxes of this host.
struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the sandboxes that exist on this host.",
        discussion: """
            Lists the sandboxes of drills and of `drillctl up`. If a sandbox's owner process has died, the \
            sandbox is removed by the next start, or by `drillctl reap`.

            Example:
              $ drillctl list
            """)

    @Flag(help: "Print one JSON array.") var json = false

    func run() throws {
        let entries = SandboxRoll(runs: try RunFolders.open()).entries
        if json { return print(try Self.json(entries)) }
        guard !entries.isEmpty else { return print("no sandbox exists") }
        let rows = entries.map { entry in
            [
                entry.id, Self.state(entry), entry.record.map { "\($0.owner.pid)" } ?? "-",
                entry.record.map { Date().timeIntervalSince($0.started).asTime } ?? "-",
                entry.machines.isEmpty ? "-" : entry.machines.joined(separator: " "),
                entry.record?.purpose ?? "-", entry.record?.project ?? "-",
            ]
        }
        print(Table.columns([["ID", "STATE", "OWNER", "AGE", "MACHINES", "PURPOSE", "PROJECT"]] + rows))
    }

    private static func state(_ entry: SandboxRoll.Entry) -> String {
        if !entry.isOwned { return "dead" }
        if entry.isKept { return "held" }
        return entry.wayIn == nil || entry.isBeingBuilt ? "at work" : "up"
    }

    private struct Row: Encodable {
        let id: String
        let state: String
        let owner: Int32?
        let started: Timestamp?
        let machines: [String]
        let purpose: String?
        let project: String?
    }

    private static func json(_ entries: [SandboxRoll.Entry]) throws -> String {
        let rows = entries.map { entry in
            Row(
                id: entry.id, state: state(entry), owner: entry.record?.owner.pid,
                started: (entry.record?.started).map { Timestamp($0) }, machines: entry.machines,
                purpose: entry.record?.purpose, project: entry.record?.project)
        }
        return try EvidenceJSON.text(rows)
    }
}
