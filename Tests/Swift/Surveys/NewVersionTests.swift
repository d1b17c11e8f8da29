import Testing

@testable import Surveys

/// A new version number passes, and any other single row gets an entry of its own.
struct NewVersionTests {
    private typealias Item = LabSurvey.Item
    private typealias File = SourceEdits.File

    private func table(_ name: String, _ columns: [String], _ rows: [[String]]) -> Item {
        var item = Item(.table, name, in: "box")
        item.within = "database app"
        item.server = "box: server PostgreSQL"
        item.count = rows.count
        item.columns = columns
        item.cells = Checksums(values: rows.flatMap { $0.map(\.crc32) })
        item.rows = Checksums(values: rows.map { $0.joined(separator: "\t").crc32 }.sorted())
        item.rowNames = rows.map { "\(columns[0])=\($0[0])" }
        return item
    }

    private func config(version: String, theme: String? = "dark") -> Item {
        let rows = [["currency", "EUR"], ["version", version]] + (theme.map { [["theme", $0]] } ?? [])
        return table("config", ["key", "value"], rows)
    }

    private func compare(_ old: [Item], _ new: [Item], files: [File] = [], allowing entries: [String] = [])
        -> SurveyComparison
    {
        var database = Item(.database, "app", in: "box")
        database.server = "box: server PostgreSQL"
        let before = LabSurvey(items: [database] + old)
        let after = LabSurvey(items: [database] + new)
        var origins = Origins()
        origins.edits = SourceEdits(files, in: before)
        let kept = KeptData(from: before, to: after, origins: origins, churn: Churn())
        return SurveyComparison(of: kept, churn: Churn(), allowing: entries)
    }

    private func edit(_ old: String, _ new: String) -> File {
        File(name: "app", old: old, new: new, neighbours: [])
    }

    @Test(arguments: [
        (#"__version__ = "3.7.4""#, #"__version__ = "3.7.5""#, "3.7.4", "3.7.5"),
        ("image: erp:v22.0.3-slim", "image: erp:v22.0.4-slim", "22.0.3", "22.0.4"),
        ("1.9\n", "1.10\n", "1.9", "1.1"), ("1.9\n", "2.0\n", "1.9", "2"),
        ("tag: 1.9", "tag: 1.10", "'1.9'", "'1.10'"), ("tag: 7", "tag: 8", "=7", "=8"),
    ])
    func `an app may note the version that the change gives it`(
        was: String, now: String, old: String, new: String
    ) {
        let found = compare([config(version: old)], [config(version: new)], files: [edit(was, now)])
        #expect(found.differences.isEmpty)
        #expect(
            Effect.all(.changed, of: found.tolerated).map(\.detail) == [
                "has a new version in value (row key=version)"
            ])
    }

    @Test func `no other value passes beside it, or in its place`() {
        let old = [config(version: "1.4")]
        let files = [edit("v = 1.4", "v = 1.5\nlimit = 9")]
        #expect(!compare(old, [config(version: "1.5", theme: "light")], files: files).differences.isEmpty)
        #expect(!compare(old, [config(version: "9")], files: files).differences.isEmpty)
        #expect(
            !compare([config(version: "1.3")], [config(version: "1.5")], files: files).differences.isEmpty)
    }

    @Test(arguments: [
        ("1975ea83b712_users.py", "ae1027a6acf_email.py", "1975ea83b712", "ae1027a6acf"),
        ("000002_users.up.sql", "000003_email.up.sql", "2", "3"), ("V9__a.sql", "V10__b.sql", "9", "10"),
    ])
    func `a migration tool may note the new file`(oldFile: String, newFile: String, old: String, new: String)
    {
        let files = [File(name: newFile, old: "", new: "", neighbours: [oldFile])]
        let before = [table("state", ["at"], [[old]])]
        #expect(compare(before, [table("state", ["at"], [[new]])], files: files).differences.isEmpty)
        #expect(!compare(before, [table("state", ["at"], [["other"]])], files: files).differences.isEmpty)
    }

    @Test func `no table is excused by its name`() {
        let sql = "create table notes (); update conversion_rates set rate = 1.25;"
        let found = compare(
            [table("conversion_rates", ["id", "rate"], [["1", "1.08"]])],
            [table("conversion_rates", ["id", "rate"], [["1", "1.25"]]), table("notes", [], [])],
            files: [File(name: "002.sql", old: "", new: sql, neighbours: ["001.sql"])])
        #expect(
            Effect.all(.lost, of: found.differences).map(\.detail) == ["1 of 1 row is overwritten in rate"])
    }

    @Test(arguments: [("bigint", true, true), ("bigint", false, false), ("numeric", true, false)])
    func `the version of an image from elsewhere changes with its schema`(
        type: String, migrates: Bool, passes: Bool
    ) {
        var old = table("version", ["id", "version"], [["1", "305"]])
        old.rules = TableRules(types: ["version": type])
        let new =
            [table("version", ["id", "version"], [["1", "312"]])] + (migrates ? [table("notes", [], [])] : [])
        let found = compare([old], new, files: [edit("version: 1.22.3", "version: 1.23.1")])
        #expect(found.differences.isEmpty == passes)
    }

    @Test(arguments: ["light", nil])
    func `the entry for one row names its key, and covers no other row`(theme: String?) {
        let old = [config(version: "1")]
        let entries = Effect.all(.lost, of: compare(old, [config(version: "1", theme: theme)]).differences)
            .entries(in: LabSurvey(items: old))
        #expect(entries == ["box: row key=theme of table config"])
        let allowed = compare(old, [config(version: "1", theme: theme)], allowing: entries)
        #expect(allowed.differences.isEmpty && allowed.declared.count == 1)
        let other = compare(old, [config(version: "2", theme: theme)], allowing: entries)
        #expect(
            Effect.all(.lost, of: other.differences).flatMap(\.entries) == [
                "box: row key=version of table config"
            ])
    }

    @Test func `the key of a row of production is not shown`() {
        let found = compare([config(version: "1")], [config(version: "1", theme: "light")])
        let effects = Effect.withheld(Effect.all(.lost, of: found.differences), installed: [])
        #expect(effects.map(\.detail) == ["1 of 3 rows is overwritten in value"])
    }
}
