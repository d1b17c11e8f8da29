import Testing

@testable import Surveys

/// What a change may do to data, beyond what the recordings of Tests/Swift/Judges show.
struct KeptDataTests {
    private typealias Item = LabSurvey.Item
    private static let null = Cells.null

    /// A table whose columns have one value for each of some ids.
    private func table(
        _ name: String, _ columns: KeyValuePairs<String, (UInt32) -> UInt32>, ids: Range<UInt32> = 0..<20
    ) -> Item {
        var item = Item(.table, name, in: "box")
        let rows = ids.map { id in columns.map { $1(id) } }
        item.server = "box: server PostgreSQL"
        item.count = rows.count
        item.columns = columns.map(\.key)
        item.cells = Checksums(values: rows.flatMap(\.self))
        item.rows = Checksums(values: rows.map { $0.reduce(1) { $0 &* 1_000_003 &+ $1 } }.sorted())
        return item
    }

    /// A top folder or a volume with some files, by their contents.
    private func folder(_ kind: LabSurvey.Kind, _ name: String, _ files: [String: String]) -> [Item] {
        var root = Item(kind, name, in: "box")
        root.about = ["machine": "box", "path": kind == .folder ? name : "/mnt/\(name)"]
        root.trace = Trace(born: 1)
        return [root]
            + files.sorted(by: <).map { path, content in
                var file = Item(.file, kind == .folder ? "\(name)/\(path)" : path, in: "box")
                file.within = "\(kind.rawValue) \(name)"
                file.facts = ["content": content, "size": "9"]
                return file
            }
    }

    private func claim(_ name: String, _ files: [String: String]) -> [Item] {
        [Item(.claim, name, in: "box")] + folder(.volume, "of claim \(name)", files)
    }

    private func secret(_ words: String...) -> [Item] {
        var item = Item(.secret, "app/settings", in: "kubernetes")
        item.parts = ["data.url": words.joined()]
        item.words = ["data.url": .init(plain: Set(words), encoded: [words.joined() + "=="])]
        return [item]
    }

    private func losses(from before: [Item], to after: [Item], _ edit: (inout Origins) -> Void = { _ in })
        -> [String]
    {
        var origins = Origins()
        edit(&origins)
        let kept = KeptData(
            from: LabSurvey(items: before), to: LabSurvey(items: after), origins: origins, churn: Churn())
        let found = SurveyComparison(of: kept, churn: Churn(), allowing: [])
        return Effect.all(.lost, of: found.differences + found.unseen).map { "\($0.what): \($0.detail)" }
    }

    @Test func `an empty cell may be filled, but no value may be overwritten or emptied`() {
        let old = [table("t", ["id": { $0 }, "fax": { $0 < 5 ? 100 + $0 : Self.null }])]
        #expect(losses(from: old, to: [table("t", ["id": { $0 }, "fax": { 100 + $0 }])]) == [])
        for value in [7, Self.null] {
            #expect(
                losses(from: old, to: [table("t", ["id": { $0 }, "fax": { _ in value }])]) == [
                    "box: table t: 5 of 20 rows are overwritten in fax"
                ])
        }
    }

    private func findings(from before: [Item], to after: [Item], allowing entries: [String] = []) -> [Effect]
    {
        let kept = KeptData(
            from: LabSurvey(items: before), to: LabSurvey(items: after), origins: Origins(), churn: Churn())
        let found = SurveyComparison(of: kept, churn: Churn(), allowing: entries)
        return Effect.all(.lost, of: found.differences + found.unseen)
    }

    @Test func `rows that are gone are told apart from rewritten values, and their entry excuses none`() {
        let old = [table("t", ["id": { $0 }, "a": { 100 + $0 }])]
        let rewritten = [table("t", ["id": { $0 }, "a": { 200 + $0 }])]
        // As many rows as before, but three of them are new.
        let shifted = [table("t", ["id": { $0 }, "a": { 200 + $0 }], ids: 3..<23)]
        #expect(
            findings(from: old, to: shifted).map(\.detail) == [
                "3 of 20 rows are gone", "17 of 20 rows are overwritten in a",
            ])
        let entries = ["box: only values of table t"]
        #expect(findings(from: old, to: rewritten, allowing: entries).isEmpty)
        #expect(
            findings(from: old, to: shifted, allowing: entries).map(\.detail) == [
                "3 of 20 rows are gone or overwritten"
            ])
        #expect(findings(from: old, to: [table("t", ["id": { $0 }])], allowing: entries).count == 1)
    }

    @Test func `the entries name only the columns that were overwritten`() {
        let names = ["ir_a", "ir_b", "ir_c", "ir_d"]
        let old = names.map { table($0, ["id": { $0 }, "a": { 100 + $0 }, "b": { 300 + $0 }]) }
        let new = names.map { table($0, ["id": { $0 }, "a": { 200 + $0 }, "b": { 300 + $0 }]) }
        let entries = findings(from: old, to: new).entries(in: LabSurvey(items: old))
        #expect(entries == names.map { "box: column \($0).a" })
        #expect(findings(from: old, to: new, allowing: entries).isEmpty)
    }

    @Test func `the entry for a table that was only counted excuses no lost row`() {
        func counted(_ count: Int, _ columns: [String]) -> [Item] {
            var item = Item(.table, "t", in: "box")
            item.server = "box: server PostgreSQL"
            item.count = count
            item.columns = columns
            return [item]
        }
        let old = counted(2_000_000, ["id"])
        let entries = findings(from: old, to: counted(2_000_000, ["id", "note"])).entries(
            in: LabSurvey(items: old))
        #expect(entries == ["box: only values of table t"])
        #expect(findings(from: old, to: counted(2_000_000, ["id", "note"]), allowing: entries).isEmpty)
        #expect(!findings(from: old, to: counted(1_999_999, ["id", "note"]), allowing: entries).isEmpty)
    }

    @Test func `a table that has become unlogged fails`() {
        let old = table("t", ["id": { $0 }])
        var new = Item(.table, "t", in: "box")
        new.about = ["unlogged": "yes"]
        #expect(losses(from: [old], to: [new]) == ["box: table t: is unlogged now, so a crash empties it"])
    }

    @Test func `a renamed column must keep each value in its row`() {
        let old = [table("t", ["id": { $0 }, "a": { 100 + $0 }])]
        #expect(losses(from: old, to: [table("t", ["id": { $0 }, "b": { 100 + $0 }])]) == [])
        #expect(losses(from: old, to: [table("t", ["id": { $0 }, "b": { 119 - $0 }])]).count == 1)
    }

    @Test func `in an empty table, only the server shows that the last column was renamed`() {
        var old = table("t", ["id": { $0 }, "a": { $0 }], ids: 0..<0)
        var new = table("t", ["id": { $0 }, "b": { $0 }], ids: 0..<0)
        #expect(
            losses(from: [old], to: [new]) == [
                "box: column t.a: dropped, and production may have values in it"
            ])
        old.columnIDs = ["7.1", "7.2"]
        new.columnIDs = old.columnIDs
        #expect(losses(from: [old], to: [new]) == [])
        #expect(losses(from: [old], to: []) == ["box: table t: dropped, and production may have rows in it"])
    }

    @Test func `rows may move to a partition, but not to a spare table`() {
        let columns: KeyValuePairs<String, (UInt32) -> UInt32> = ["id": { $0 }, "a": { 100 + $0 }]
        func lost(moving ids: Range<UInt32>, below parents: [String]?) -> [String] {
            var other = table("other", columns, ids: ids)
            other.partitionOf = parents
            return losses(from: [table("t", columns)], to: [table("t", columns, ids: 8..<20), other])
        }
        #expect(lost(moving: 0..<8, below: ["t"]) == [])
        #expect(lost(moving: 0..<7, below: ["t"]) == ["box: table t: 1 of 20 rows is gone"])
        #expect(lost(moving: 0..<8, below: nil) == ["box: table t: 8 of 20 rows are gone"])
        #expect(lost(moving: 0..<8, below: ["archive"]) == ["box: table t: 8 of 20 rows are gone"])
    }

    @Test func `a partition must stay attached to its table, which may be renamed`() {
        func lab(_ name: String, isAttached: Bool = true) -> [Item] {
            var partition = table("of_2020", ["id": { $0 }])
            partition.partitionOf = isAttached ? [name] : nil
            var parent = Item(.table, name, in: "box")
            parent.server = partition.server
            parent.columnIDs = ["7.1"]
            return [parent, partition]
        }
        #expect(losses(from: lab("t"), to: lab("u")) == [])
        #expect(
            losses(from: lab("t"), to: lab("t", isAttached: false)) == [
                "box: table of_2020: is detached, so t no longer has its rows"
            ])
    }

    @Test func `a column may move to a table in which a join finds each value`() {
        let columns: KeyValuePairs<String, (UInt32) -> UInt32> = [
            "id": { $0 }, "odd": { $0 % 2 }, "city": { 100 + $0 % 5 },
        ]
        let old = [table("t", columns)]
        let rest = table("t", ["id": { $0 }, "odd": { $0 % 2 }])
        let referring = table("t", ["id": { $0 }, "odd": { $0 % 2 }, "city_id": { 50 + $0 % 5 }])
        let cities = table("cities", ["id": { 50 + $0 }, "name": { 100 + $0 }], ids: 0..<5)
        #expect(
            losses(from: old, to: [rest, table("homes", ["t": { $0 }, "name": { 100 + $0 % 5 }])]) == [])
        #expect(losses(from: old, to: [referring, cities]) == [])
        let useless = [
            cities, table("spare", columns), table("bare", ["city": { 100 + $0 % 5 }]),
            table("ambiguous", ["odd": { $0 % 2 }, "city": { 100 + $0 % 5 }]),
            table("shuffled", ["t": { 19 - $0 }, "city": { 100 + $0 % 5 }]),
        ]
        for other in useless {
            #expect(
                losses(from: old, to: [rest, other]) == ["box: column t.city: dropped with 20 values"],
                "\(other.name)")
        }
    }

    @Test func `a required column is not new if it was only renamed`() {
        var old = table("t", ["id": { $0 }, "a": { 100 + $0 }])
        old.requiredColumns = ["a"]
        var new = table("t", ["id": { $0 }, "b": { 100 + $0 }, "c": { _ in 7 }])
        new.requiredColumns = ["b", "c"]
        #expect(AlteredTable(from: old, to: new, beside: []).newlyRequired == ["c"])
    }

    @Test func `an entry names the database if another one has a table of that name`() {
        func both(_ shop: UInt32, _ wiki: UInt32) -> [Item] {
            [("shop", shop), ("wiki", wiki)].flatMap { database, start in
                var users = table("users", ["id": { $0 }, "name": { start + $0 }])
                users.within = "database \(database)"
                var parent = Item(.database, database, in: "box")
                parent.server = users.server
                return [parent, users]
            }
        }
        let old = both(100, 100)
        let entries = findings(from: old, to: both(200, 100)).entries(in: LabSurvey(items: old))
        #expect(entries == ["box: column users.name in database shop"])
        #expect(findings(from: old, to: both(200, 100), allowing: entries).isEmpty)
        #expect(findings(from: old, to: both(200, 200), allowing: entries).count == 1)
    }

    @Test func `a new column in a table without known cells leaves it unchecked`() {
        var old = table("t", ["id": { $0 }])
        old.cells = nil
        let found = losses(from: [old], to: [table("t", ["id": { $0 }, "a": { $0 }])])
        #expect(found.count == 1 && found[0].hasSuffix("it was only counted"))
    }

    @Test func `a Git server may update the row in which it notes a pushed commit`() {
        func lab(commits: [UInt32], noted: UInt32, otherSize: UInt32 = 1) -> [Item] {
            var repository = Item(.repository, "/srv/git/app.git", in: "box")
            repository.within = "folder /srv/git"
            repository.count = commits.count
            repository.rows = Checksums(values: commits)
            let notes = table(
                "stats",
                [
                    "id": { $0 }, "commit": { $0 == 0 ? noted : 0 },
                    "size": { $0 == 0 ? 2 * noted : otherSize },
                ])
            return folder(.folder, "/srv/git", [:]) + [repository, notes]
        }
        let old = lab(commits: [900], noted: 900)
        #expect(losses(from: old, to: lab(commits: [900, 901], noted: 901)) == [])
        #expect(losses(from: old, to: lab(commits: [900], noted: 901)).count == 1)
        #expect(losses(from: old, to: lab(commits: [900, 901], noted: 901, otherSize: 2)).count == 1)
    }

    @Test func `a file beside data is a setting only if the base has brought it`() {
        let old = folder(.folder, "/srv/app", ["compose.yml": "one", "key": "secret"])
        let new = folder(.folder, "/srv/app", ["compose.yml": "two", "key": "secret"])
        #expect(losses(from: old, to: new) == ["box: /srv/app/compose.yml: overwritten"])
        #expect(losses(from: old, to: new) { $0.installed = ["/srv/app/compose.yml"] } == [])
        #expect(losses(from: old, to: new) { $0.inRepository = ["one"] } == [])
        #expect(losses(from: old, to: new) { $0.newlyInstalled = ["/srv/app/compose.yml"] }.count == 1)
    }

    @Test func `an edited setting beside data is a reason to restart, and new data is none`() {
        var origins = Origins()
        origins.installed = ["/srv/app/options"]
        func reason(_ files: [String: String]) -> String? {
            KeptData(
                from: LabSurvey(items: folder(.folder, "/srv/app", ["options": "one"])),
                to: LabSurvey(items: folder(.folder, "/srv/app", files)), origins: origins, churn: Churn()
            ).changedSetting
        }
        #expect(reason(["options": "two"]) == "box: file /srv/app/options has changed")
        #expect(reason(["options": "one", "scan": "new"]) == nil)
    }

    @Test func `a volume or a claim may be replaced only with its data`() {
        let files = ["1": "a", "2": "b", "3": "c"]
        let volume = folder(.volume, "data", files)
        #expect(losses(from: volume, to: folder(.volume, "new", files)) == [])
        #expect(
            losses(from: volume, to: folder(.volume, "new", ["1": "a", "2": "b"])) == [
                "box: file 3 (volume data): deleted"
            ])
        #expect(
            losses(from: volume, to: folder(.volume, "new", [:])) == [
                "box: volume data: is gone, or no container mounts it (3 files)"
            ])
        let old = claim("app/old", files)
        #expect(losses(from: old, to: claim("app/new", files)) == [])
        #expect(losses(from: old, to: claim("app/new", [:])) == ["box: claim app/old: deleted with 3 files"])
    }

    @Test func `of a Secret, only what no repository has must stay`() {
        let old = secret("old.example.org", "generated")
        #expect(
            losses(from: old, to: secret("new.example.org", "generated")) {
                $0.inRepository = ["old.example.org"]
            } == [])
        #expect(
            losses(from: old, to: secret("old.example.org", "another")) {
                $0.inRepository = ["old.example.org"]
            }
                == ["kubernetes: secret app/settings: data.url has a new value"])
        #expect(losses(from: old, to: []) == ["kubernetes: secret app/settings: deleted"])
    }
}
