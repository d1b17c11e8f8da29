import Basics
import DrillManifest
import Evidence
import Foundation
import Subprocess
import Surveys
import Testing
import Yams

@testable import Judges

/// Judges again what real cases have recorded in a lab.
///
/// Tests/Cases has their table.
struct ReplayTests {
    private struct Expected: Decodable {
        let result: Verdict.Result
        let says: [String]?
        let begins: [String]?
        let lists: [String]?
    }

    private static let here = URL(filePath: #filePath).deletingLastPathComponent()
    private static let folder = here.appending(path: "../../Cases").standardized

    private static func cases() throws -> [String: Expected] { try table.get() }

    private static let table = Result<[String: Expected], any Error> {
        let files = try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)
        let lists = try files.filter { $0.pathExtension == "yml" }.map { file in
            try YAMLDecoder().decode([String: Expected].self, from: Data(contentsOf: file))
        }
        return Dictionary(uniqueKeysWithValues: lists.joined().map { ($0.key, $0.value) })
    }

    private static func json(of name: String) async throws -> Data {
        let file = Self.folder.appending(path: "recordings/\(name).json.zst").path
        let unpacked = try await run(
            .name("zstd"), arguments: ["-dc", file], output: .bytes(limit: 64 << 20))
        try #require(
            unpacked.terminationStatus.isSuccess, "it is not recorded yet: make recordings FILTER=\(name)")
        return Data(unpacked.standardOutput)
    }

    static func record(_ name: String) async throws -> CaseRecord {
        var record = try JSONDecoder().decode(CaseRecord.self, from: await json(of: name))
        guard var survey = record.survey else { return record }
        survey.plainRuns = survey.plainRuns.map(learning)
        for index in survey.readings.indices {
            survey.readings[index].quietRuns = survey.readings[index].quietRuns.map(learning)
        }
        record.survey = survey
        return record
    }

    @Test(arguments: [
        ("older-dump", Verdict.Loss.writes), ("apply-cascade", .data), ("right-database", nil),
    ])
    func `a verdict tells the gate whether data was lost`(name: String, loss: Verdict.Loss?) async throws {
        #expect(try await replay(name).loss == loss)
    }

    /// The same run with the mask that today's code learns from its surveys, if it has them.
    private static func learning(_ recorded: QuietRun) -> QuietRun {
        guard let surveys = recorded.surveys else { return recorded }
        var run = recorded
        run.churn =
            surveys.count == 2
            ? Churn(from: surveys[0], to: surveys[1])
            : Churn(from: surveys[0], running: surveys[1], booted: surveys[2])
        return run
    }

    private func replay(_ name: String, changing change: (inout RecoveryRules) -> Void = { _ in })
        async throws -> Verdict
    {
        var record = try await Self.record(name)
        // A change that needs no lab has no rules.
        if var rules = record.rules {
            change(&rules)
            record.rules = rules
        }
        return Ruling.verdict(on: record)
    }

    @Test(arguments: try cases().keys.sorted())
    func `a recorded case gets the right verdict`(name: String) async throws {
        let (expected, found) = (try #require(Self.cases()[name]), try await replay(name))
        #expect(found.result == expected.result, "\(found.reason)")
        for words in expected.says ?? [] { #expect(found.reason.withoutQuoteMarks.contains(words)) }
        let firstLines = Diagnosis(found).map { [$0.headline] + $0.details.prefix(1) }?.joined(
            separator: "\n")
        for words in expected.begins ?? [] { #expect(firstLines?.contains(words) == true) }
        let effects = (found.change?.effects ?? []).map { "\($0.what) \($0.detail)" }
        let lists = [
            [found.reason], found.checks?.map(\.seen), effects, found.survey?.differences, found.notes,
        ]
        let listed = lists.flatMap { $0 ?? [] }.joined(separator: "\n").withoutQuoteMarks
        for words in expected.lists ?? [] { #expect(listed.contains(words)) }
        // Only the user's own entries may get a warning.
        #expect((found.warnings ?? []).allSatisfy { $0.contains("`mayDiffer`") })
    }

    @Test func `a lost claim ends the checks`() async throws {
        #expect(try await Self.record("charts-claim-name").hasLostData)
    }

    @Test func `altered rows end the checks only once a quiet run has not explained them`() async throws {
        var record = try await Self.record("release-overwrites-cell")
        #expect(record.hasLostData)
        record.survey?.readings[0].quietRuns = []
        #expect(record.hasOtherRows && !record.hasLostData)
        #expect(try await !Self.record("release-ok-column").hasOtherRows)
    }

    /// Up to version 1.9.0, a manifest with `schema: 3` set these keys to false, and both cases passed.
    @Test(arguments: ["apply-cascade", "new-key"])
    func `lost data fails a case that was recorded under schema 3`(name: String) async throws {
        let recorded = String(decoding: try await Self.json(of: name), as: UTF8.self)
        let older = recorded.replacing(/("isEnforced"|"accountsForDamage"): true/) { "\($0.1): false" }
        try #require(older != recorded)
        let found = Ruling.verdict(on: try JSONDecoder().decode(CaseRecord.self, from: Data(older.utf8)))
        #expect(found.result == .failed && found.cause == .survey, "\(found.reason)")
    }

    /// A pass, and the most common ways not to pass.
    ///
    /// With GOLDEN=write, it first writes what is printed today.
    @Test(arguments: [
        "right-database", "step-fails", "step-missing", "older-dump", "sequence-behind", "until-next-boot",
        "log-not-seen", "apply-cascade", "apply-new-release", "apply-moved-with-content",
        "apply-renamed-column", "household-radicale", "household-postgres", "books-second-page",
        "release-deletes-orders", "erp-upgrade-overwrites",
    ])
    func `a run prints what its golden file has`(name: String) async throws {
        let printed = try await VerdictList(run: "RUN", with: replay(name)).table()
        let file = Self.here.appending(path: "Golden/\(name).txt")
        if ProcessInfo.processInfo.environment["GOLDEN"] == "write" { try Data(printed.utf8).write(to: file) }
        #expect(try printed == String(contentsOf: file, encoding: .utf8))
    }

    @Test func `the cells that a request explains are named`() async throws {
        #expect(
            try await replay("right-request").notes?.contains {
                $0.contains("requests: box: table account has other values of name in 1 ")
            } == true)
    }

    @Test func `a masked column can be declared, and no other one in its place`() async throws {
        let name = "no-balances-after-a-nightly-job"
        #expect(try await replay(name) { $0.mayDiffer = ["box: column account.balance"] }.result == .passed)
        #expect(try await replay(name) { $0.mayDiffer = ["box: column account.name"] }.result == .unproven)
    }

    @Test func `an entry that matches nothing warns of a forgotten step`() async throws {
        let warnings = try await replay("other-13-serial-not-raised").warnings ?? []
        #expect(
            warnings.contains { $0.contains("db2: only content of dump of BIND") && $0.contains("forgotten") }
        )
    }

    /// The verdict with the entries that the verdict without any has advised.
    private func followingAdvice(_ name: String) async throws -> Verdict {
        let advice = try await replay(name) { $0.mayDiffer = [] }.advice?.joined() ?? ""
        return try await replay(name) {
            $0.mayDiffer = advice.matches(of: /"(\w+: [^"]+)"/).map { String($0.1) }
        }
    }

    @Test(arguments: ["other-failover", "other-password", "other-certificate", "other-move"])
    func `one verdict prints all the entries that a right section needs`(name: String) async throws {
        let found = try await followingAdvice(name)
        #expect(found.result == .passed, "\(found.reason)")
    }

    @Test(
        arguments: try cases().filter { $0.key.contains(/^other-\d/) && $0.value.result == .failed }.keys
            .sorted())
    func `no advice lets a wrong section pass`(name: String) async throws {
        #expect(try await followingAdvice(name).result == .failed)
    }

    @Test func `a setting is named without its value`() async throws {
        let reason = try await replay("other-07-archiving-left-off") { $0.mayDiffer = [] }.reason
        #expect(reason.contains("archive_command") && !reason.contains("/bin/true"))
    }

    @Test func `three upgrades fit on one screen, which says that the other tables are unchanged`()
        async throws
    {
        let verdict = try await replay("apps-upgrades")
        let printed = VerdictList(run: "RUN", with: verdict).table(color: false, length: .brief)
        #expect(printed.split(separator: "\n", omittingEmptySubsequences: false).count <= 25)
        #expect(printed.matches(of: /\d+ of \d+ tables are unchanged/).count == 3)
        #expect(printed.contains("is now required"))
        #expect(verdict.change?.effects.count { $0.detail.contains("is newly linked") } == 1)
    }

    @Test func `the entries of an upgrade excuse no lost row or file`() async throws {
        let effects = try await replay("apps-upgrades-with-losses").change?.effects ?? []
        let lost = effects.filter { $0.kind == .lost }.map(\.what).joined(separator: "\n")
        for name in ["event_json", "wagtaildocs_document", "party_contact_mechanism", "media/documents"] {
            #expect(lost.contains(name))
        }
    }

    @Test func `a file is no data only because a restart has made it again`() async throws {
        var record = try await Self.record("post-caddy-text")
        record.survey?.add(remadeFiles: [])
        let found = Ruling.verdict(on: record)
        #expect(found.result == .failed && found.reason.contains("autosave.json"))
    }

    @Test func `a unit that ends by itself is no effect, and a new number is shown`() async throws {
        let lines = try await replay("post-idle-unit").change?.lines ?? []
        #expect(!lines.contains { $0.contains("idle") })
        #expect(lines.contains { $0.contains("message_size_limit is now 20480000") })
    }

    @Test func `a brief table of a large upgrade leaves room for the other lines of apply`() async throws {
        let list = try await VerdictList(run: "RUN", with: replay("household-postgres"))
        func count(_ length: VerdictList.Length) -> Int {
            list.table(color: false, length: length).count(where: \.isNewline)
        }
        #expect(count(.brief) <= 22 && count(.full) > 22)
    }

    @Test func `each recording is listed`() throws {
        let recordings = try FileManager.default.contentsOfDirectory(atPath: "\(Self.folder.path)/recordings")
        #expect(try Set(recordings) == Set(Self.cases().keys.map { "\($0).json.zst" }))
    }

    @Test func `a baseline command stands in for a reader, but hides no difference`() async throws {
        let checked = ["box: folder /var/lib/diary/wal", "box: file /etc/diary/key"]
        #expect(try await replay("log-not-seen") { $0.baselines = checked }.result == .passed)
        #expect(try await replay("new-key") { $0.baselines = checked }.result == .failed)
    }

    @Test func `a declaration allows only what it names`() async throws {
        #expect(
            try await replay("cron-left-off") { $0.mayDiffer = ["db: unit cron.service"] }.result == .passed)
        #expect(
            try await replay("cron-left-off") { $0.mayDiffer = ["app: unit cron.service"] }.result == .failed)
    }
}
