import Testing

@testable import Surveys

struct BackupGapTests {
    /// A lab with one database, and the number of rows in each of its tables.
    private func survey(_ rows: [String: Int], hasKeys: Bool = true) -> LabSurvey {
        let server = LabSurvey.Item(.server, "PostgreSQL", in: "db")
        var database = LabSurvey.Item(.database, "books", in: "db")
        database.server = server.label
        database.about["database"] = "books"
        let tables = rows.sorted(by: <).map { name, count in
            var table = LabSurvey.Item(.table, name, in: "db")
            (table.within, table.server, table.count) = ("database books", server.label, count)
            if hasKeys { table.parts["constraint \(name)_pkey"] = "1" }
            return table
        }
        return LabSurvey(items: [server, database] + tables)
    }

    private func gaps(in restored: LabSurvey) -> [String] {
        BackupGap.all(
            from: survey(["customers": 3, "drafts": 0, "drill_ledger": 9]), to: restored, targets: nil
        )
        .map { "\($0.label) \($0.detail)" }
    }

    @Test func `other rows, more tables and no ledger are fine`() {
        #expect(gaps(in: survey(["customers": 900, "drafts": 0, "archive": 1])).isEmpty)
    }

    @Test(arguments: [[:], ["customers": 0, "drafts": 0], ["drill_ledger": 4]])
    func `an empty dump is a gap`(rows: [String: Int]) {
        #expect(gaps(in: survey(rows)) == ["db: database books is empty"])
    }

    @Test func `a dump that was cut is a gap`() {
        #expect(gaps(in: survey(["customers": 900])) == ["db: table drafts is missing"])
        #expect(gaps(in: survey(["customers": 0, "drafts": 5])) == ["db: table customers has no rows"])
        #expect(gaps(in: survey(["customers": 400, "drafts": 0], hasKeys: false)).count == 2)
    }

    private func shrunk(to rows: [String: Int]) -> [String] {
        let lab = survey(["customers": 3, "orders": 3, "sessions": 3])
        func counts(_ restored: LabSurvey) -> [String: Int] {
            BackupGap.counts(in: restored, namedIn: lab, targets: nil)
        }
        let last = counts(survey(["customers": 400, "orders": 1000, "sessions": 100]))
        return BackupGap.shrunk(in: survey(rows), to: counts(survey(rows)), from: last).map(\.label)
    }

    @Test func `half of the last restore is a gap`() {
        #expect(
            shrunk(to: ["customers": 300, "orders": 400, "sessions": 50]) == [
                "db: database books", "db: table orders",
            ])
        #expect(shrunk(to: ["customers": 30, "orders": 1100, "sessions": 100]) == ["db: table customers"])
    }

    @Test func `somewhat fewer rows are fine, and so is a small table that was purged`() {
        #expect(shrunk(to: ["customers": 350, "orders": 900, "sessions": 1]).isEmpty)
    }

    @Test func `the counts name no table that only production has`() {
        let counts = BackupGap.counts(
            in: survey(["customers": 50, "merger": 50]), namedIn: survey(["customers": 3]), targets: nil)
        #expect(counts == ["db: database books": 100, "db: table customers": 50])
    }
}
