import Foundation
import Testing

@testable import Surveys

/// What counts as a difference between two surveys, and what is learned not to.
struct ComparisonTests {
    private typealias Item = LabSurvey.Item

    private func lab(_ items: Item...) -> LabSurvey {
        let around = [
            Item(.machine, "db", in: "db", states: ["runs"]), Item(.database, "club", in: "db"),
            Item(.folder, "/srv", in: "db"),
        ]
        return LabSurvey(items: around + items)
    }

    /// A table with the columns id, name and seen, whose cells are their own checksums.
    private func users(_ rows: [UInt32]...) -> Item { table("users", rows) }

    private func table(_ name: String, _ rows: [[UInt32]]) -> Item {
        var table = Item(.table, name, in: "db")
        (table.within, table.count, table.columns) = ("database club", rows.count, ["id", "name", "seen"])
        table.cells = Checksums(values: rows.flatMap(\.self))
        table.rows = Checksums(values: rows.map { $0.reduce(0) { $0 * 100 + $1 } }.sorted())
        return table
    }

    private func file(_ name: String, _ content: String = "a", mode: String = "0644") -> Item {
        var file = Item(.file, "/srv/\(name)", in: "db")
        (file.within, file.facts) = ("folder /srv", ["content": content, "mode": mode])
        return file
    }

    private func words(
        _ before: LabSurvey, _ after: LabSurvey, _ churn: Churn = Churn(), allowing patterns: [String] = []
    ) -> [String] {
        SurveyComparison(from: before, to: after, churn: churn, allowing: patterns).differences.map(\.words)
    }

    @Test func `additions are no difference, and do not hide a loss`() {
        let before = lab(users([1, 1, 1], [2, 2, 2]))
        #expect(words(before, lab(users([1, 1, 1], [2, 2, 2], [3, 3, 3]), file("new"))).isEmpty)
        #expect(words(before, lab(users())) == ["db: table users had 2 rows, has 0 (database club)"])
        #expect(
            words(before, lab(users([1, 1, 1], [3, 3, 3], [4, 4, 4]))) == [
                "db: table users has lost or changed 1 of its 2 rows (database club)"
            ])
    }

    @Test func `losses with one cause are one line, and hide no other loss`() {
        func survey(owned: Bool) -> LabSurvey {
            var tables = ["a", "b", "c", "d"].map { table($0, []) } + [owned ? users([1, 1, 1]) : users()]
            for index in tables.indices where owned {
                tables[index].states = [.hasLastingOwner, "grants SELECT to club_role"]
                tables[index].facts["owner"] = "club_role"
            }
            return LabSurvey(items: lab().items + tables)
        }
        let compared = SurveyComparison(from: survey(owned: true), to: survey(owned: false))
        #expect(compared.differences.lines.count == 2)
        #expect(compared.differences.lines[0].hasPrefix("db: table users had 1 row, has 0"))
        #expect(
            compared.differences.lines[1]
                == "db: a leased login now owns 4 objects of database club, such as table a and table b")
        #expect(compared.advice.last?.contains("`pg_restore --role=club_role`") == true)
    }

    @Test func `files with the same new mode are one line`() {
        func survey(_ mode: String) -> LabSurvey {
            LabSurvey(items: lab().items + ["a", "b", "c", "d"].map { file($0, mode: mode) })
        }
        #expect(
            SurveyComparison(from: survey("0644"), to: survey("0600")).differences.facts == [
                "db: each of 4 objects of folder /srv, such as file /srv/a and file /srv/b, had mode 0644, has 0600"
            ])
    }

    @Test func `equal rows count each, and values that swap rows are changed`() {
        #expect(words(lab(users([1, 1, 1], [1, 1, 1])), lab(users([1, 1, 1], [2, 2, 2]))).count == 1)
        #expect(words(lab(users([1, 1, 1], [2, 2, 2])), lab(users([1, 2, 1], [2, 1, 2]))).count == 1)
    }

    @Test func `a cell that changes by itself is left out, and its row is not`() throws {
        let learned = Churn(from: lab(users([1, 1, 1], [2, 2, 2])), to: lab(users([1, 1, 5], [2, 2, 2])))
        let churn = try JSONDecoder().decode(Churn.self, from: JSONEncoder().encode(learned))
        let before = lab(users([1, 1, 6], [2, 2, 2]))
        #expect(words(before, lab(users([1, 1, 7], [2, 2, 2])), churn).isEmpty)
        #expect(
            words(before, lab(users([1, 9, 7], [2, 2, 2])), churn) == [
                "db: table users has other values of name in 1 of its 2 rows (database club)"
            ])
    }

    @Test func `rows and files that come and go are left out, and those beside them are not`() {
        let churn = Churn(
            from: lab(users([1, 1, 1], [2, 2, 2]), file("old"), file("session-1")),
            to: lab(users([1, 1, 1], [3, 3, 3]), file("old")))
        let before = lab(users([1, 1, 1], [4, 4, 4]), file("old"), file("session-2"))
        #expect(words(before, lab(users([1, 1, 1]), file("old")), churn).isEmpty)
        #expect(
            words(before, lab(users()), churn) == [
                "db: table users had 2 rows, has 0 (database club)", "db: file /srv/old is gone",
            ])
    }

    @Test(arguments: ["tokens", "geocaches"])
    func `only the rows that a quiet run loses too may be lost, whatever the table is called`(name: String) {
        func rows(_ ids: UInt32...) -> LabSurvey { lab(table(name, ids.map { [$0, $0, $0] })) }
        var churn = Churn(from: rows(1, 2, 3), to: rows(1, 2, 4))
        #expect(words(rows(1, 2, 3), rows(1, 2), churn).isEmpty)
        #expect(words(rows(1, 2, 3), rows(1), churn).count == 1)
        #expect(SurveyComparison(from: rows(1, 2, 3), to: rows(1), churn: churn).mayBeChance)
        churn.add(Churn(from: rows(1, 2, 3), to: rows(1, 3)))
        #expect(
            words(rows(1, 2, 3), rows(1), churn).isEmpty, "a later quiet run has seen the second row expire")
        #expect(words(rows(1, 2, 3), rows(), churn).count == 1)
    }

    @Test func `a file that changes by itself keeps its mode`() {
        let churn = Churn(from: lab(file("state")), to: lab(file("state", "b")))
        #expect(
            words(lab(file("state")), lab(file("state", "c", mode: "0666")), churn) == [
                "db: file /srv/state had mode 0644, has 0666"
            ])
    }

    @Test func `the printed line allows these differences and no others`() throws {
        let before = lab(users([1, 1, 1]), file("a[1]"))
        let after = lab(users([1, 1, 2]), file("a[1]", mode: "0600"))
        let patterns = try SurveyComparison(from: before, to: after).advice.flatMap { note in
            let list = try #require(note.firstMatch(of: /`mayDiffer: (.*?)`/)).1
            return try JSONDecoder().decode([String].self, from: Data(list.utf8))
        }
        #expect(patterns == ["db: column users.seen", "db: only mode of file /srv/a[1]"])
        #expect(
            words(before, lab(users([1, 1, 1]), file("a[1]", "b", mode: "0600")), allowing: patterns) == [
                "db: file /srv/a[1] has different content"
            ])
        let allowed = SurveyComparison(from: before, to: after, allowing: patterns)
        #expect(allowed.differences.isEmpty && allowed.declared.count == 2)
        #expect(words(before, lab(users([1, 2, 2])), allowing: patterns).count == 2)
        #expect(
            words(lab(file("in/a"), file("inn")), lab(), allowing: ["db: folder /srv/in"]) == [
                "db: file /srv/inn is gone"
            ])
    }

    @Test func `a loss comes first, and is offered no declaration`() {
        let found = SurveyComparison(
            from: lab(users([1, 1, 1]), file("a"), file("b")),
            to: lab(users([1, 1, 2]), file("a", mode: "0600")))
        #expect(found.differences.map(\.item.name) == ["/srv/b", "users", "/srv/a"])
        #expect(
            found.advice[0] == "Fix the runbook or the backup. Data is lost or damaged in `db: file /srv/b`.")
        #expect(found.advice.count == 2 && !found.advice.dropFirst().joined().contains("/srv/b"))
    }

    @Test func `only an entry that allows something counts as used`() {
        let found = SurveyComparison(
            from: lab(file("a"), file("b")), to: lab(file("b")),
            allowing: ["db: file /srv/a", "db: file /srv/b"])
        #expect(found.usedDeclarations == ["db: file /srv/a"])
    }

    @Test func `an old row must not come more often, unless it does in a quiet run`() {
        let (before, after) = (
            lab(users([1, 1, 1])), lab(users([1, 1, 1], [1, 1, 1], [2, 2, 2], [2, 2, 2]))
        )
        #expect(words(before, after) == ["db: table users has 1 row too often (database club)"])
        #expect(words(before, after, Churn(from: before, to: after)).isEmpty)
    }

    @Test func `one of many new rows may have the checksum of an old one`() {
        let old = Checksums(values: Array(0..<10_000))
        #expect(old.count(repeatedIn: Checksums(values: [0] + Array(0..<11_000))) == 0)
        #expect(old.count(repeatedIn: Checksums(values: [0, 0] + Array(0..<11_000))) == 2)
    }

    @Test func `what is gone with its database or machine is reported once`() {
        var after = lab()
        after.items.removeAll { $0.kind == .database }
        #expect(words(lab(users()), after) == ["db: database club is gone"])
        #expect(words(lab(users()), LabSurvey()) == ["db: machine db no longer runs"])
    }

    @Test func `what cannot be read now is neither lost nor there`() {
        var (before, after) = (lab(users()), lab())
        after.unread = [.init(place: "db", what: "database club", kinds: [.table], reason: "locked")]
        let found = SurveyComparison(from: before, to: after)
        #expect(
            found.isIncomplete && found.differences.isEmpty && found.unread == ["db: database club (locked)"])
        before.unread = after.unread
        #expect(words(before, after).count == 1, "what could never be read excuses nothing else")
    }

    @Test func `a table that is too large is compared by its count, and is named`() {
        var counted = users([9, 9, 9])
        (counted.rows, counted.cells) = (nil, nil)
        let found = SurveyComparison(from: lab(users([1, 1, 1])), to: lab(counted))
        #expect(found.differences.isEmpty && found.onlyCounted == ["db: table users in database club"])
        #expect(words(lab(users([1, 1, 1], [2, 2, 2])), lab(counted)).count == 1)
    }

    @Test func `a failover may swap the roles, and may not leave two primaries`() {
        func pair(_ roles: String...) -> LabSurvey {
            LabSurvey(
                items: zip(["db", "nas"], roles).map { place, role in
                    var server = Item(.server, "PostgreSQL", in: place)
                    server.about[role] = "7"
                    return server
                })
        }
        #expect(words(pair("primaryOf", "standbyOf"), pair("standbyOf", "primaryOf")).isEmpty)
        #expect(words(pair("primaryOf", "standbyOf"), pair("primaryOf", "primaryOf")).count == 1)
    }
}
