import Testing

@testable import Surveys

/// Rows that an upgrade inserts again, and the rows that point to them.
struct RenumberingTests {
    private typealias Item = LabSurvey.Item

    /// Its first column is the generated id, if it has that name.
    private func table(
        _ name: String, _ columns: [String], _ rows: [[UInt32]], targets: [String: String] = [:]
    ) -> Item {
        var item = Item(.table, name, in: "box")
        item.server = "box: server PostgreSQL"
        item.count = rows.count
        item.columns = columns
        item.cells = Checksums(values: rows.flatMap(\.self))
        item.rows = Checksums(values: rows.map { $0.reduce(1) { $0 &* 1_000_003 &+ $1 } }.sorted())
        item.keys = TableKeys(
            id: columns[0] == "id" ? "id" : nil, times: columns.filter { $0 == "tms" }, targets: targets)
        return item
    }

    private func menus(_ ids: [UInt32], titles: [UInt32] = [101, 102, 103]) -> Item {
        table("app_menus", ["id", "title"], zip(ids, titles).map { [$0, $1] })
    }

    private func links(_ column: String, _ ids: [UInt32], targets: [String: String] = [:]) -> Item {
        table("links", ["name", column], ids.enumerated().map { [500 + UInt32($0), $1] }, targets: targets)
    }

    private func kept(_ old: [Item], _ new: [Item]) -> HarmlessEffects {
        HarmlessEffects(
            from: LabSurvey(items: old), to: LabSurvey(items: new), origins: Origins(), churn: Churn())
    }

    /// The entry for each loss, and after a question mark for each doubt.
    private func entries(_ old: [Item], _ new: [Item], allowing allowed: [String] = []) -> [String] {
        let found = SurveyComparison(of: kept(old, new).kept, churn: Churn(), allowing: allowed)
        return Effect.all(.lost, of: found.differences).flatMap(\.entries)
            + Effect.all(.notSeen, of: found.unseen).flatMap(\.entries).map { "? \($0)" }
    }

    @Test(arguments: [[4, 5, 6], [2, 3, 1], [1, 2, 9]] as [[UInt32]])
    func `new ids alone are listed, and no loss`(ids: [UInt32]) {
        #expect(entries([menus([1, 2, 3])], [menus(ids)]) == [])
        #expect(
            kept([menus([1, 2, 3])], [menus(ids)]).each.contains { $0.detail.contains("came back with") })
    }

    @Test func `a row that comes back with another value is lost, and so is an id that nothing generates`() {
        #expect(entries([menus([1, 2, 3])], [menus([4, 5, 6], titles: [101, 102, 999])]) != [])
        var old = menus([1, 2, 3])
        old.keys?.id = nil
        #expect(entries([old], [menus([4, 5, 6])]) != [])
    }

    @Test(arguments: ["menu_id", "fk_menu", "menuId", "target"], [[4, 5, 6], [2, 3, 1]] as [[UInt32]])
    func `a pointer must follow its row`(column: String, ids: [UInt32]) {
        let targets = column == "target" ? [column: "app_menus"] : [:]
        let old = [menus([1, 2, 3]), links(column, [1, 3], targets: targets)]
        #expect(entries(old, [menus(ids), links(column, [ids[0], ids[2]])]) == [])
        #expect(entries(old, [menus(ids), old[1]]) == ["box: only targets of \(column) of table links"])
        #expect(entries(old, [menus(ids), links(column, [ids[2], ids[0]])]) != [])
    }

    @Test func `a column that may be a pointer asks for one narrow entry`() {
        let old = [menus([1, 2, 3]), links("start", [1, 3])]
        let entry = "box: only ids of table app_menus"
        #expect(entries(old, [menus([4, 5, 6]), old[1]]) == ["? \(entry)"])
        #expect(entries(old, [menus([4, 5, 6]), old[1]], allowing: [entry]) == [])
        #expect(entries(old, [menus([4, 5, 6], titles: [7, 8, 9]), old[1]], allowing: [entry]) != [])
        #expect(entries(old, [menus([4, 5, 6]), links("start", [4, 6])]) == [])
    }

    @Test func `a column with other numbers, or one that names another table, is no pointer`() {
        let others = [table("users", ["id", "name"], [[1, 7], [3, 8]]), links("user_id", [1, 3])]
        #expect(entries([menus([1, 2, 3])] + others, [menus([4, 5, 6])] + others) == [])
        let amounts = links("amount", [1, 70])
        #expect(entries([menus([1, 2, 3]), amounts], [menus([4, 5, 6]), amounts]) == [])
    }

    @Test func `a table that is too large to be compared may point to the old ids`() {
        var large = links("menu_id", [1, 3])
        large.cells = nil
        #expect(
            entries([menus([1, 2, 3]), large], [menus([4, 5, 6]), large]) == [
                "? box: only ids of table app_menus"
            ])
    }

    @Test func `a tree must keep its parents, and only an insert explains a new time`() {
        func tree(_ rows: [[UInt32]]) -> [Item] { [table("menu", ["id", "fk_menu", "title", "tms"], rows)] }
        let old = tree([[1, Cells.null, 101, 50], [2, 1, 102, 50], [3, 2, 103, 50]])
        let right = tree([[4, Cells.null, 101, 60], [5, 4, 102, 60], [6, 5, 103, 60]])
        #expect(entries(old, right) == [] && kept(old, right).columnsWithNewTimes == ["box: column menu.tms"])
        let orphans = tree([[4, Cells.null, 101, 60], [5, 1, 102, 60], [6, 2, 103, 60]])
        #expect(entries(old, orphans) == ["box: only targets of fk_menu of table menu"])
        let touched = tree([[1, Cells.null, 101, 60], [2, 1, 102, 50], [3, 2, 103, 50]])
        #expect(entries(old, touched) == ["box: column menu.tms"])
    }
}
