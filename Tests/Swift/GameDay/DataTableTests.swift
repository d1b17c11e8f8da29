import Evidence
import Testing

/// Which gaps in the backups fail a game day.
struct DataTableTests {
    private static let hour = 3600.0

    private static func row(
        _ data: String = "db: database erp", _ gap: DataTable.Gap? = nil, every hours: Double? = nil,
        budget: Double? = nil, isOnStandIn: Bool = false
    ) -> DataTable.Row {
        var row = DataTable.Row(
            data: data, savedBy: "-", copyIsOn: "-", restoredIn: "-", defects: gap.map { [$0] } ?? [],
            pause: hours.map { $0 * hour }
        )
        row.lossBudget = budget.map { $0 * hour }
        row.isOnStandIn = isOnStandIn
        return row
    }

    private func table(_ rows: DataTable.Row..., of profile: String = "lab", accepting entry: String? = nil)
        -> DataTable
    {
        DataTable(
            profile: profile, rows: rows, remarks: [], acceptedGaps: entry.map { [($0, "It is fine.")] } ?? []
        )
    }

    @Test func `without a loss budget, a copy must be made daily`() {
        #expect(table(Self.row(every: 24)).result == .passed)
        #expect(table(Self.row(every: 264)).footnotes[0].hasSuffix("11 days old, but only 24 h may be lost"))
        #expect(table(Self.row(every: 168, budget: 168)).result == .passed)
        #expect(table(Self.row(every: 24, budget: 1)).result == .failed)
        var stated = Self.row(every: 168)
        stated.statedPause = 168 * Self.hour
        #expect(table(stated).result == .failed, "`backupEvery` is a schedule, and allows no loss")
    }

    @Test func `a lab that could not be read is unproven`() {
        let unread = DataTable(profile: "lab", rows: nil, remarks: [])
        #expect(DataTable.joined([unread, table(of: "other")]).map(\.result) == [.unproven, .passed])
    }

    @Test(arguments: [
        row("a: /srv", .notSaved), row("a: /srv", .notKnown), row("a: /srv", .savedInPart("/srv/[1]")),
        row("a: /srv", .onSameMachine), row("a: /srv", .inSameStorage), row("a: /srv", .notScheduled),
        row(every: 48), row("a: /srv", .notRestored, every: 24),
    ])
    func `the advised entry accepts its gap, and no entry without the gap does`(row: DataTable.Row) throws {
        let entry = try #require(table(row).footnotes.last?.firstMatch(of: /\{"(.*)": YOUR/)).1
        #expect(table(row, accepting: String(entry)).result == .passed)
        #expect(table(row, accepting: "\(row.data): no job saves it").result == .passed)
        for old in [row.data, "*", "\(row.data): *"] {
            let judged = table(row, accepting: old)
            #expect(judged.result == .failed && judged.footnotes.contains { $0.hasPrefix("`\(old)` under") })
        }
    }

    @Test func `an entry does not cover a worse gap`() {
        let nearby = "*: no copy outlives its volume and its machine"
        #expect(table(Self.row("a: /srv", .onSameMachine), accepting: nearby).result == .passed)
        #expect(table(Self.row("a: /srv", .notSaved), accepting: nearby).result == .failed)
        let rare = "*: its copy can be 2 days old, but only 24 h may be lost"
        #expect([48, 720].map { table(Self.row(every: $0), accepting: rare).result } == [.passed, .failed])
        let partly = "a: /srv: its copy lacks /srv/cache"
        #expect(
            table(Self.row("a: /srv", .savedInPart("/srv/cache, /srv/books")), accepting: partly).result
                == .failed)
    }

    private func gaps(_ apps: DataTable.Row, _ servers: DataTable.Row...) -> [String] {
        let tables = [table(apps, of: "apps"), DataTable(profile: "servers", rows: servers, remarks: [])]
        return DataTable.joined(tables).flatMap(\.rows).filter(\.isOpenGap).map(\.data)
    }

    @Test func `a job of one lab saves the data of another`() {
        let unsaved = Self.row("pi1: database erp", .notSaved, isOnStandIn: true)
        #expect(gaps(unsaved, Self.row(every: 24)).isEmpty)
        #expect(
            gaps(Self.row("vault: server Vault", .notKnown), Self.row("vault: server Vault", every: 24))
                .isEmpty)
        #expect(gaps(unsaved, Self.row("db: database erp", .onSameMachine)) == ["db: database erp"])
        #expect(gaps(unsaved, Self.row("db: database erp", .notSaved)) == ["pi1: database erp"])
        #expect(
            table(unsaved, Self.row("pi1: /srv", .notSaved, isOnStandIn: true)).databasesOfStandIn == ["erp"])
    }

    @Test func `the loss budget of one lab holds for the job of another`() {
        let unsaved = Self.row("pi1: database erp", .notSaved, budget: 1, isOnStandIn: true)
        #expect(gaps(unsaved, Self.row(every: 24)) == ["db: database erp"])
    }

    @Test func `an accepted gap hides no other gap of the same data`() {
        let nearby = "a: /srv: no copy outlives its volume and its machine"
        let tables = [24, 720].map {
            table(Self.row("a: /srv", .onSameMachine, every: $0), accepting: nearby)
        }
        #expect(tables.map(\.result) == [.passed, .failed])
        #expect(tables[1].footnotes[0].hasPrefix("gap: a: /srv: its copy can be 30 days old"))
    }

    @Test func `the settings of one lab hold for the job of another`() {
        var unsaved = Self.row("pi1: database erp", .notSaved, isOnStandIn: true)
        let servers = table(Self.row("db: database erp", .onSameMachine, every: 24), of: "servers")
        let apps = table(unsaved, of: "apps", accepting: "pi1: database erp: no job saves it")
        #expect(DataTable.joined([apps, servers]).map(\.result) == [.passed, .passed])
        unsaved.statedPause = Self.hour
        #expect(gaps(unsaved, Self.row(every: 24)) == ["db: database erp"])
    }

    @Test func `a job for other data closes no gap`() {
        let unsaved = Self.row("pi1: database erp", .notSaved, isOnStandIn: true)
        #expect(gaps(unsaved, Self.row("db: database gitea", every: 24)) == [unsaved.data])
        #expect(
            gaps(unsaved, Self.row(every: 24), Self.row("test: database erp", every: 24)) == [unsaved.data])
        #expect(gaps(Self.row("pi1: database erp", .notSaved), Self.row(every: 24)) == [unsaved.data])
        #expect(gaps(Self.row("app: /srv", .notSaved), Self.row("app: /srv")) == ["app: /srv"])
    }
}
