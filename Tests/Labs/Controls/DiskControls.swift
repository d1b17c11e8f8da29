import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of DiskTrouble that must not pass: the disk is fine, or a step of the section is missing.
@Suite(.onRequest, .lab())
struct DiskControls {
    /// The disk of the database's machine is full.
    ///
    /// Its replica of the volume stays connected, but lacks what the others accepted meanwhile.
    static let full = Control(experiment: .diskTrouble, name: "disk full")

    @Test func aDiskThatIsWellIsUnproven() async throws {
        let verdict = try await Self.full.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("Disk Space Free"), "\(verdict.reason)")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "Where it is read-only, boot": "here no disk is; that case fails without it",
        "Go to the machines": "here no disk is stuck; that case fails without it",
        "Wait until each of them lets you in": "nobody was switched off",
        "Start again what failed": "a server that cannot write waits, on a disk that is merely full",
        "The database": "it goes on as soon as there is room, and settling waits for its log",
        "If two are damaged": "none is; that case fails without it",
        "Have each node whose data is damaged": "none is; where two are, it fails without it",
        "Unseal each node that joined anew": "none did",
        "Wait until all three nodes": "settling checks the voters all the same",
        "The app: it starts": "its way into Vault was not lost",
        "Wait until the app says": "settling asks the app all the same",
    ]

    /// Steps that only some runs need, each with its reason; without one, a drill passes or fails by chance.
    static let aMatterOfLuck = [
        "Take what the volume made":
            "a file is made by halves when there is room for its name and none for its number",
        "Unseal each sealed node": "a node that cannot write its log may end, and comes back sealed",
        "The volume: have it healed":
            "it looks twice a minute by itself, but a file that was made by halves heals only when somebody asks for it",
    ]

    @Test("each step removed in turn", arguments: Self.full.inTurn.filter { !$0.isAmong(aMatterOfLuck) })
    func removed(_ removal: Removal) async throws {
        try await Self.full.fails(without: removal, butFor: Self.mayGo)
    }

    /// Steps that other cases always need, each with such a case.
    static let decisive = [
        ("root read-only", "Where it is read-only, boot"),
        ("root read-only", "Unseal each node that joined anew"),
        ("Vault's data damaged on two of three", "Unseal each sealed node"),
        ("root read-only", "The app: it starts"),
        ("Vault's data damaged on two of three", "Have each node whose data is damaged"),
        ("Vault's data damaged on two of three", "If two are damaged"),
        ("slow disk", "Go to the machines"),
        ("stuck disk", "Go to the machines"),
    ]

    /// Those of the cases that CASES names.
    static let asked = decisive.filter { name, _ in Experiment.diskTrouble.asked.contains { $0.name == name }
    }

    @Test("the step that one case alone needs", arguments: asked)
    func needed(_ name: String, step words: String) async throws {
        try await Control(experiment: .diskTrouble, name: name).fails(without: words)
    }
}
