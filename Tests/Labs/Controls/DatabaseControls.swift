import DrillTesting
import Evidence
import Runbooks
import Testing

@testable import DrillKit
@testable import ProfileLab

/// Drills of DatabaseDrop that must not pass: a step is missing, a copy is of the wrong moment, or a loss is hidden.
@Suite(.onRequest, .lab())
struct DatabaseControls {
    static let folder = Control(experiment: .databaseDrop, name: "folder deleted")
    static let database = Control(experiment: .databaseDrop, name: "database dropped")
    static let table = Control(experiment: .databaseDrop, name: "table dropped by a migration")
    static let page = Control(experiment: .databaseDrop, name: "page corrupted")
    static let broken = Control(experiment: .databaseDrop, name: "archive broken")

    @Test func aTableThatIsThereIsUnproven() async throws {
        let verdict = try await Self.table.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("a client gets the error"), "\(verdict.reason)")
    }

    /// Restores only up to a position that is one log segment (1 MiB) before the damage.
    static let earlier = Edit.replacing(
        "\"$before\"",
        with:
            "\"$(ssh pi2 \"sudo -u postgres psql -XAtqc \\\"SELECT '$before'::pg_lsn - 1048576\\\" postgres\")\"",
        inLineOf: "lab-restore-beside --before")

    /// A copy from half a minute earlier lacks what was written since.
    @Test func aCopyOfTheWrongMomentIsLoss() async throws {
        try await Self.database.fails(
            "half a minute early", after: [Self.earlier], history: .seconds(60), because: "app: lost")
    }

    /// Restores the whole server, to the second before the damage.
    static let everything = Edit(of: "restored=\"\"") { _ in
        """
        restored=pi2
        at=$(echo "$damage" | sed -n 's/^dropped .* at //p')
        at=$(date -u -d "@$(($(date -d "$at" +%s) - 1))" '+%F %T+00')
        ssh pi2 "sudo lab-restore-database --target-time '$at'"
        damage=""
        """
    }

    /// Restoring the whole server for the sake of one table loses what was written to all the others since.
    @Test func aWholeRestoreForTheSakeOfOneTableIsLoss() async throws {
        try await Self.table.fails(
            "whole restore", after: [Self.everything], history: .seconds(60), because: "app: lost")
    }

    /// Restores the server as it was four minutes ago.
    static let old = Edit(of: "ssh pi2 sudo lab-restore-database") {
        $0 + " --target-time \"'$(date -u -d '-240 sec' '+%F %T')+00'\""
    }

    /// A restore that stops earlier than the backups promise loses writes, even if every step succeeds.
    @Test func aRestoreThatStopsTooEarlyIsLoss() async throws {
        try await Self.folder.fails(
            "too early", after: [Self.old], history: .seconds(60), because: "postgres: lost")
    }

    /// Discards the output that says what the copy lacks.
    static let silence = Edit.replacing(
        "\"$before\" ||", with: "\"$before\" >/dev/null ||", inLineOf: "lab-restore-beside --before")

    @Test func aLossThatNobodyIsToldOfFails() async throws {
        try await Self.broken.fails(
            "loss hidden", after: [Self.silence], because: "no step of the section printed")
    }

    /// A log with a gap would restore fewer rows than can still be read from the damaged table.
    @Test func aTableIsNotFilledFromALogWithAGap() async throws {
        let verdict = try await Self.page.verdict(
            "archive broken before", history: .seconds(60), fault: { ArchiveBroken(before: $0) })
        #expect(verdict.result == .failed)
        #expect(
            verdict.reason.contains("the log has a gap: public.customers stays as it is"), "\(verdict.reason)"
        )
    }

    /// Leaves the old leases and roles in place.
    ///
    /// The app takes a new lease and works, so only counting them reveals the old ones.
    static let leftOver = [
        Edit(of: "lab-drop-leased-roles") { _ in "true" }, Edit(of: "vault lease revoke") { _ in "true" },
    ]

    @Test func leasesThatTheRestoredServerDoesNotKnowFail() async throws {
        try await Self.folder.fails("leases left over", after: Self.leftOver, because: "active leases")
    }

    /// Leaves the second server running beside the first.
    static let copyKept = Edit.replacing(
        "ssh pi2 sudo lab-restore-beside --stop", with: "true", inLineOf: "lab-restore-beside --stop")

    @Test func aSecondServerThatStaysIsFoundOut() async throws {
        try await Self.database.fails(
            "the copy stays", after: [Self.copyKept], because: "among the settings, database: ./beside")
    }

    /// Removals that still pass when the whole server is lost, each with its reason.
    static let mayGo = [
        "If something was dropped": "here the server is gone; a dropped table fails without it",
        "Copy back the databases and tables": "here the server is gone; a dropped table fails without it",
        "If a table cannot be read": "here the server is gone; a corrupted page fails without it",
        "See that its log reaches pi3": "here it does; a broken archive fails without it",
        "Wait until the app says": "settling asks the app all the same",
    ]

    @Test("each step removed in turn", arguments: Self.folder.inTurn)
    func removed(_ removal: Removal) async throws {
        try await Self.folder.fails(without: removal, butFor: Self.mayGo)
    }

    /// Steps that the loss of the whole server does not need, each with a case that does.
    static let others: [(Control, String)] = [
        (table, "If something was dropped"), (table, "Copy back the databases and tables"),
        (page, "If a table cannot be read"), (broken, "See that its log reaches pi3"),
        (broken, "Take a fresh base backup"),
    ]

    @Test("a step removed where it is needed", arguments: others.indices)
    func removedElsewhere(_ index: Int) async throws {
        let (control, words) = Self.others[index]
        try await control.fails(without: words)
    }

    /// A base backup that is taken before the archive works again lacks its own first log segment.
    static let tooSoon = Swap(
        first: "See that its log reaches pi3", second: "Take a fresh base backup",
        reason: "the base backup stands on a log that nobody has")

    @Test func aBackupOnABrokenArchiveIsFoundOut() async throws {
        try await Self.broken.comesToWhatIsDue(Self.tooSoon)
    }
}
