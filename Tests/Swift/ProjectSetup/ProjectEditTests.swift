import Boundary
import Testing

@testable import ProjectSetup

/// What the second `init` does to files that the user has written.
struct ProjectEditTests {
    private let drill = DraftedDrill(
        name: "Mine", section: "Restore", caseName: "lost", keys: ["inject: {run: x}"])

    private func open(_ manifest: String, rows: [String] = [], waivers: [String] = []) throws -> (
        ProjectEdit, UsersRepository
    ) {
        let files = try UsersRepository([
            "profile.yml": manifest, "map.md": ProjectDraft.map(rows: rows, waivers: waivers),
        ])
        return (
            try ProjectEdit(
                ofProfile: "box", manifestFile: "\(files.path)/profile.yml", mapFile: "\(files.path)/map.md"),
            files
        )
    }

    @Test func `a drill comes after the user's own, with his indentation and a free name`() throws {
        let (head, tail) = ("drills:  # Mine.\n    Mine: {cases: []}\n", "\n# Long enough.\nsettle: 5s\n")
        var (edit, _) = try open(head + tail, waivers: [MapDraft.waiver("box", "Restore")])
        #expect(try edit.isOpen("Restore"))
        #expect(try edit.add(drill) == "Mine2")
        #expect(
            edit.manifest == head
                + "    Mine2:\n      cases:\n        - name: lost\n          inject: {run: x}\n" + tail)
        #expect(try !edit.isOpen("Restore") && !edit.map.contains("no drill yet"))
    }

    @Test(arguments: ["", "  steps:  # Mine.\n    - {heading: A, run: never}\n"])
    func `a step's rule joins those of the user`(own: String) throws {
        var (edit, _) = try open("runbook:\n  path: R.md\n\(own)settle: 5s\n")
        try edit.add(["- new"], under: "steps", in: "runbook")
        let steps =
            own.isEmpty ? "  steps:\n    - new\n" : own.replacing("Mine.\n", with: "Mine.\n    - new\n")
        #expect(edit.manifest == "runbook:\n  path: R.md\n\(steps)settle: 5s\n")
    }

    @Test func `a mapping of one line takes a rule, and takes it only once`() throws {
        var (edit, _) = try open("runbook: {path: R.md, reading: wide}  # Mine.\n")
        for _ in 1...2 { try edit.add(stepRules: ["- new"]) }
        #expect(edit.manifest == "runbook:  # Mine.\n  path: R.md\n  reading: wide\n  steps:\n    - new\n")
    }

    @Test(arguments: ["drills:\n", "drills: {}\n", "schema: 4"])
    func `a row of the user's gives the drill its names, and stays`(manifest: String) throws {
        var (edit, _) = try open(manifest, rows: [MapDraft.row("box", "Restore", drill: "Own", case: "gone")])
        let map = edit.map
        _ = try edit.add(drill)
        #expect(
            try edit.names(under: "drills") == ["Own"] && edit.manifest.contains("name: gone")
                && edit.map == map)
    }

    @Test func `a waiver in the user's words is respected`() throws {
        let (edit, _) = try open(
            "schema: 4\n", waivers: ["| box | Restore | it needs the tape drive | 2099-01-01 |"])
        #expect(try !edit.isOpen("Restore"))
    }

    @Test func `a file that was edited meanwhile is not overwritten`() throws {
        var (edit, files) = try open("schema: 4\n")
        _ = try edit.add(drill)
        try files.write("schema: 3\n", to: "profile.yml")
        #expect(throws: (any Error).self) { try edit.save() }
        #expect(HostFiles.text("\(files.path)/profile.yml") == "schema: 3\n")
    }

    @Test func `a script is an inventory only if it answers as one`() {
        func kind(_ text: String) -> InventoryCandidate.Kind? {
            InventoryCandidate("update-hosts.sh", from: "") { _ in text }?.kind
        }
        #expect(kind("#!/bin/sh\necho 192.0.2.1 web >>/etc/hosts\n") == nil)
        #expect(kind("#!/bin/sh\n[ $1 = --list ] && cat all.json\n") == .dynamic)
    }
}
