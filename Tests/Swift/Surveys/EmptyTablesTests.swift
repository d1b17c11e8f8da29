import Findings
import Testing

@testable import Surveys

/// What a change may do to a table without old rows.
struct EmptyTablesTests {
    private typealias Item = LabSurvey.Item

    private static func drafts(rows: Int = 0) -> Item {
        var table = Item(.table, "drafts", in: "box")
        table.within = "database books"
        table.server = "box: server PostgreSQL"
        table.count = rows
        table.columns = ["id", "title"]
        table.columnIDs = ["7.1", "7.2"]
        table.statements = [:]
        table.rules = TableRules(
            types: ["id": "integer", "title": "text"], notNull: ["id"],
            conditions: [.init(what: "a unique index", columns: ["id"])])
        return table
    }

    private func tables(from old: Item = drafts(), churn: Churn = Churn(), _ edit: (inout Item) -> Void)
        -> EmptyTables
    {
        var new = old
        edit(&new)
        let after = LabSurvey(items: [new])
        let kept = KeptData(from: LabSurvey(items: [old]), to: after, origins: Origins(), churn: churn)
        return EmptyTables(of: kept, in: [after], churn: churn)
    }

    private func risks(from old: Item = drafts(), files: [String: String] = [:], _ edit: (inout Item) -> Void)
        -> [String]
    {
        tables(from: old, edit).untried(files: files).map(\.words)
    }

    private func addColumn(to table: inout Item, isFilled: Bool = false, isNotNull: Bool = false) {
        table.columns?.append("owner")
        table.columnIDs?.append("7.3")
        table.rules?.types["owner"] = "integer"
        if isFilled { table.rules?.filled.append("owner") }
        if isNotNull { table.rules?.notNull.append("owner") }
    }

    @Test(arguments: ["a unique index", "a check", "a foreign key to users"])
    func `a new condition is untried, unless NULL in a new column meets it`(what: String) {
        func add(on column: String, isFilled: Bool = false) -> [String] {
            risks {
                addColumn(to: &$0, isFilled: isFilled)
                $0.rules?.conditions.append(.init(what: what, columns: [column]))
            }
        }
        #expect(add(on: "title") == ["the change adds \(what)"])
        #expect(add(on: "owner", isFilled: true) == ["the change adds \(what)"])
        #expect(add(on: "owner") == [])
    }

    @Test func `a rule that old rows have met is harmless, also under another name`() {
        #expect(
            risks { $0.rules?.conditions = [.init(what: "a unique index", columns: ["id", "title"])] } == [])
        #expect(
            risks {
                $0.columns = ["key", "title"]
                $0.rules = TableRules(
                    types: ["key": "integer", "title": "text"], notNull: ["key"],
                    conditions: [.init(what: "a unique index", columns: ["key"])])
            } == [])
    }

    @Test func `a new type and a required column are untried, but not a column with a default`() {
        #expect(risks { $0.rules?.types["title"] = "integer" } == ["the change gives title another type"])
        #expect(risks { $0.rules?.notNull.append("title") } == ["the change requires title"])
        #expect(risks { addColumn(to: &$0, isNotNull: true) } == ["the change requires owner"])
        #expect(risks { addColumn(to: &$0, isFilled: true, isNotNull: true) } == [])
    }

    @Test
    func `a table that is dropped and made again is untried, but not a database that is dumped and loaded`() {
        #expect(risks { $0.columnIDs = ["9.1", "9.2"] } == ["the change replaces it"])
        #expect(risks { $0.columnIDs = ["7.1", "7.3"] } == ["the change replaces title"])
        #expect(
            risks {
                $0.columnIDs = ["9.1", "9.2"]
                $0.statements = nil
            } == [])
    }

    @Test func `a statement counts if the table is empty, and the base does not run it`() {
        func delete(_ table: inout Item) { table.statements = ["a1": "DELETE"] }
        #expect(risks(delete) == ["the change runs DELETE on it"])
        #expect(risks(from: Self.drafts(rows: 3), delete) == [])
        #expect(tables(delete).migratedDatabases(after: [], files: [:]) == ["box: database books"])

        var tidied = Self.drafts()
        delete(&tidied)
        let churn = Churn(from: LabSurvey(items: [Self.drafts()]), to: LabSurvey(items: [tidied]))
        #expect(!tables(churn: churn, delete).haveNewStatements)
        #expect(tables(churn: churn) { $0.statements = ["b2": "DELETE"] }.haveNewStatements)
    }

    @Test(arguments: [("UPDATE", true), ("DELETE", false)])
    func `an entry for values allows only an update`(verb: String, isAllowed: Bool) throws {
        let untried = try #require(tables { $0.statements = ["a1": verb] }.untried(files: [:]).first)
        let entries = untried.entries(among: Declarations(patterns: ["box: only values of table dr*"]))
        #expect(entries.isEmpty != isAllowed)
    }

    @Test func `the changed files count only where no server tells its statements`() {
        #expect(risks(files: ["drafts": "2.sql"]) { _ in } == [])
        #expect(
            risks(files: ["drafts": "2.sql"]) { $0.statements = nil } == ["2.sql deletes or overwrites in it"]
        )
    }

    @Test(arguments: [
        ("DELETE FROM customers WHERE NOT active;", true), ("delete\n  from main.\"Customers\"", true),
        ("update customers\n set name = upper(name)", true),
        ("shell: sqlite3 app.db \"UPDATE customers SET phone = NULL\"", true),
        ("alter table customers add email text; create index a on customers (email);", false),
        ("-- delete from customers;", false), ("We update customers each week.", false),
        ("update customers set name = ? where id = ?", false), ("delete from customers where old;", false),
    ])
    func `a new statement that deletes or overwrites is found in a file`(text: String, isFound: Bool) {
        let found = EmptyTables.overwrittenTables(
            in: ["2.sql": text], besides: ["delete from customers where old;"])
        #expect(found == (isFound ? ["customers": "2.sql"] : [:]))
    }
}
