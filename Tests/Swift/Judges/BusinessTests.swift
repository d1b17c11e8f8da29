import DrillManifest
import Evidence
import Testing

@testable import Judges
@testable import Questions

/// What the verdict of an upgrade says and advises, on the recordings of business.yml.
struct BusinessTests {
    private func replay(_ name: String, allowing entries: [String] = []) async throws -> Verdict {
        var record = try await ReplayTests.record(name)
        record.rules?.mayDiffer = entries
        return Ruling.verdict(on: record)
    }

    private func advised(by verdict: Verdict) -> [String] {
        ([verdict.reason] + (verdict.notes ?? [])).joined().matches(of: /--may-differ '(.*?)'/).map {
            String($0.1)
        }
    }

    @Test func `the right upgrade needs entries only for what it drops or overwrites`() async throws {
        let entries = try await advised(by: replay("erp-ok-upgrade"))
        #expect(entries == ["office: column erp_customers.fax", "office: column erp_reports.template"])
        #expect(try await replay("erp-upgrade-overwrites", allowing: entries).result == .failed)
    }

    @Test func `its verdict names the largest table that is kept`()
        async throws
    {
        let verdict = try await replay("erp-ok-upgrade")
        #expect(verdict.change?.lines.contains { $0.contains("keep all old values: erp_invoices, ") } == true)

    }

    @Test func `a pattern is listed with each table that it has excused, the largest first`() async throws {
        let entry = "office: only values of table erp_*"
        let notes = try await replay("erp-upgrade-overwrites", allowing: [entry]).notes ?? []
        #expect(
            notes.contains("The entry `\(entry)` has excused erp_invoices (400 rows), erp_reports (2 rows)."))
    }

    @Test(arguments: ["erp-upgrade-not-owner", "erp-upgrade-locked", "erp-revoked", "erp-new-hash"])
    func `no entry is suggested for a broken app`(name: String) async throws {
        #expect(try await advised(by: replay(name)) == [])
    }

    @Test func `no entry for data is suggested while a page has failed too`() async throws {
        var record = try await ReplayTests.record("erp-ok-upgrade")
        record.rules?.mayDiffer = []
        record.logins = try await ReplayTests.record("erp-missing-module").logins
        let verdict = Ruling.verdict(on: record)
        #expect(verdict.result == .failed && advised(by: verdict) == [])
    }

    @Test func `a refusal is allowed only by its own entry`() async throws {
        let entries = ["office: refusal permission denied for table erp_customers", "office: page *"]
        #expect(
            try await replay("erp-revoked", allowing: [entries[1], "office: database erp"]).result == .failed)
        #expect(try await replay("erp-revoked", allowing: entries).result == .passed)
    }

    @Test(arguments: [
        (6, ["office: page http://office/app/*"]),
        (5, (0..<5).map { "office: page http://office/app/\($0)" }),
    ])
    func `many broken pages share an entry only if it covers no page that works`(
        broken: Int, entries: [String]
    )
        async throws
    {
        func round(broken: Int) -> Answers {
            var answers = Answers()
            answers.all = (["", "about"] + (0..<6).map { "app/\($0)" }).enumerated().map { index, path in
                let works = !(2..<2 + broken).contains(index)
                return Answer(
                    kind: .page, place: "office", name: "page http://office/\(path)",
                    outcome: works ? .works : .broken, port: 80)
            }
            return answers
        }
        var record = try await ReplayTests.record("books-both-renamed")
        record.answers = AnswersRecord(base: BaseAnswers(round(broken: 0)))
        record.answers?.rounds = [
            .init(round(broken: broken), wait: .init(from: 0, to: 1), isAfterBoot: true)
        ]
        #expect(advised(by: Ruling.verdict(on: record)) == entries)
    }

    @Test(arguments: [true, false])
    func `a verdict names a login that nobody has passed`(hasEntry: Bool) async throws {
        var record = try await ReplayTests.record("erp-ok-patch")
        if !hasEntry { record.logins = nil }
        let notes = Ruling.verdict(on: record).notes ?? []
        #expect(notes.contains { $0.contains("`logins`") && $0.contains("http://office/") } != hasEntry)
    }
}
