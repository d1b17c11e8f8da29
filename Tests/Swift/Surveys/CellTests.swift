import Foundation
import Testing

@testable import Surveys

/// Which cells of a live table are left out, and how many rows may change at random.
struct CellTests {
    private struct Table {
        var columns = ["id", "name", "balance", "seen"]
        var hasCells = true
        var rows: [[String: UInt32]] = (0..<200).map { (id: UInt32) in
            ["id": id, "name": id % 7, "balance": 100 + id, "seen": 0, "bank": id / 20, "number": id % 20]
        }

        func raising(_ column: String, in chosen: some Sequence<Int>, by amount: UInt32 = 1) -> Table {
            var table = self
            for row in chosen { table.rows[row][column, default: 0] += amount }
            return table
        }

        func without(_ row: Int) -> Table {
            var table = self
            table.rows.remove(at: row)
            return table
        }

        var survey: LabSurvey {
            var item = LabSurvey.Item(.table, "account", in: "db")
            let cells = rows.map { row in columns.map { row[$0, default: 0] &* 0x9E37_79B1 } }
            item.count = rows.count
            item.rows = Checksums(values: cells.map { $0.reduce(0) { $0 &* 65599 &+ $1 } }.sorted())
            if hasCells { (item.columns, item.cells) = (columns, Checksums(values: cells.flatMap(\.self))) }
            return LabSurvey(items: [item])
        }

        func compared(with after: Table, quietly readings: [Table]) -> SurveyComparison {
            let churn = readings.reduce(into: Churn()) { $0.add(Churn(from: survey, to: $1.survey)) }
            return SurveyComparison(from: survey, to: after.survey, churn: churn)
        }
    }

    private static let shapes = [
        Table(), Table(columns: ["balance", "name", "id"]),
        Table(columns: ["name", "balance", "bank", "number"]),
        Table(columns: ["name", "balance"]), Table(hasCells: false),
    ]

    @Test(arguments: shapes.indices)
    func `one cell that changes by itself excuses no other, wherever the key is`(shape: Int) {
        func paid(_ amount: UInt32) -> Table { Self.shapes[shape].raising("balance", in: [0], by: amount) }
        var churn = Churn(from: paid(1000).survey, to: paid(1001).survey)
        churn.add(Churn(from: paid(1002).survey, to: paid(1009).survey))
        func fails(_ after: Table) -> Bool {
            SurveyComparison(from: paid(1003).survey, to: after.survey, churn: churn).hasFindings
        }
        #expect(!fails(paid(1020)))
        #expect(fails(paid(1020).raising("balance", in: [5])))
        #expect(fails(paid(1020).raising("balance", in: 0..<200)))
    }

    @Test func `another cell of a changing column is named`() {
        let (table, paid) = (Table(), Table().raising("balance", in: [0]))
        let found = table.compared(with: table.raising("balance", in: 0..<200), quietly: [paid])
        #expect(
            found.differences.summary
                == "db: table account has other values of balance in 199 of its 200 rows")
        #expect(found.hasOnlyOtherValues)
        #expect(
            table.compared(with: paid.raising("name", in: [0]), quietly: [paid]).hasFindings)
        let lost = table.compared(with: table.without(0), quietly: [paid])
        #expect(lost.hasFindings && !lost.hasOnlyOtherValues)
    }

    @Test func `a cell may move on to a new commit of its repository without a quiet run`() {
        func forge(_ table: Table, commits: [UInt32]) -> LabSurvey {
            var repository = LabSurvey.Item(.repository, "/srv/app.git", in: "db")
            repository.count = commits.count
            repository.rows = Checksums(values: commits.map { $0 &* 0x9E37_79B1 }.sorted())
            return LabSurvey(items: table.survey.items + [repository])
        }
        func noting(_ commit: UInt32) -> Table { Table().raising("seen", in: [0], by: commit) }
        func fails(_ after: Table) -> Bool {
            SurveyComparison(
                from: forge(noting(901), commits: [900, 901]), to: forge(after, commits: [900, 901, 902]),
                churn: Churn()
            ).hasFindings
        }
        #expect(!fails(noting(902)))
        #expect(fails(noting(900)) && fails(noting(903)))
        #expect(fails(noting(902).raising("balance", in: [0])))
        #expect(fails(noting(902).raising("seen", in: [1], by: 902)))
    }

    @Test func `a push may change one more row, as the push of a quiet run does`() {
        func forge(_ table: Table, pushes: Int) -> LabSurvey {
            let repositories = (0..<3).map { number in
                var repository = LabSurvey.Item(.repository, "/srv/\(number).git", in: "db")
                repository.count = number < pushes ? 2 : 1
                return repository
            }
            return LabSurvey(items: table.survey.items + repositories)
        }
        let (before, pushed) = (forge(Table(), pushes: 0), Table().raising("seen", in: [0]))
        func found(_ column: String, pushes: Int) -> SurveyComparison {
            SurveyComparison(
                from: before, to: forge(pushed.raising(column, in: [1]), pushes: pushes),
                churn: Churn(from: before, to: forge(pushed, pushes: 1)))
        }
        #expect(!found("seen", pushes: 2).hasFindings && found("seen", pushes: 2).allowances.count == 1)
        #expect(found("seen", pushes: 1).hasFindings && found("name", pushes: 2).hasFindings)
    }

    @Test func `a column that changes in all rows hides no other, even while rows go`() {
        let live = Table().raising("seen", in: 0..<200).raising("balance", in: [0]).without(199)
        #expect(!Table().compared(with: live.raising("seen", in: 0..<199), quietly: [live]).hasFindings)
        #expect(Table().compared(with: live.raising("balance", in: [1]), quietly: [live]).hasFindings)
        #expect(Table().compared(with: live.without(1), quietly: [live]).hasFindings)
    }

    @Test func `nor does it in a table without any key`() {
        let table = Table(columns: ["name", "seen"])
        let live = table.raising("seen", in: 0..<200)
        #expect(!table.compared(with: live.raising("seen", in: 0..<200), quietly: [live]).hasFindings)
        #expect(table.compared(with: live.raising("name", in: [0]), quietly: [live]).hasFindings)
    }

    @Test(arguments: shapes.indices)
    func `if other rows change each time, about as many may, and that is said`(shape: Int) {
        let table = Self.shapes[shape]
        func paid(_ rows: Range<Int>) -> Table { table.raising("balance", in: rows, by: 1000) }
        let quiet = [paid(0..<2), paid(10..<20)]
        let found = table.compared(with: paid(50..<65), quietly: quiet)
        #expect(!found.hasFindings)
        #expect(found.allowances.joined().contains("up to 22 may differ, and this case has changed 15"))
        #expect(table.compared(with: paid(50..<80), quietly: quiet).hasFindings)
        #expect(table.compared(with: table.without(50), quietly: quiet).hasFindings)
        #expect(table.compared(with: paid(0..<200), quietly: [paid(0..<150), paid(10..<170)]).hasFindings)
    }

    @Test func `rows that keep getting more count as such, but one further row does not`() {
        let quiet = [1, 2, 4].map { Table().raising("balance", in: 0..<$0) }
        let after = Table().raising("balance", in: [0, 50])
        #expect(!Table().compared(with: after, quietly: quiet).hasFindings)
        #expect(Table().compared(with: after, quietly: quiet.dropLast()).mayBeChance)
    }

    @Test func `a large table that was hit is not seen if most of its rows change by themselves`() {
        func lab(_ rows: Range<UInt32>) -> LabSurvey {
            let server = LabSurvey.Item(.server, "PostgreSQL", in: "db")
            var table = LabSurvey.Item(.table, "devices", in: "db")
            (table.server, table.count, table.rows) = (
                server.label, rows.count, Checksums(values: Array(rows))
            )
            return LabSurvey(items: [server, table])
        }
        var history = CaseHistory()
        history.destroyed = ["db"]
        let (before, after) = (lab(0..<2000), lab(1900..<3900))
        let found = SurveyComparison(
            from: before, to: after, churn: Churn(from: before, to: after), history: history)
        #expect(found.unseen.map(\.item.name) == ["devices"])
    }

    @Test func `neither the order of readings nor their repetition matters, and they can be saved`() throws {
        let table = Table()
        let readings = [
            table, table.raising("seen", in: [1]), table.raising("seen", in: [2]).without(9),
            table.without(3),
            table.without(4),
        ].map { Churn(from: table.survey, to: $0.survey) }
        let (once, twice) = (
            readings.reduce(into: Churn()) { $0.add($1) },
            (readings + readings).reversed().reduce(into: Churn()) { $0.add($1) }
        )
        #expect(try JSONDecoder().decode(Churn.self, from: JSONEncoder().encode(once)) == twice)
    }
}
