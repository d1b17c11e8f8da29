import DrillManifest
import Evidence
import Foundation
import Testing

@testable import Judges
@testable import Questions

/// Judges recorded answers and outages again, with declarations or another host.
struct AnswersCheckTests {
    private func replay(_ name: String, _ edit: (inout CaseRecord) -> Void = { _ in }) async throws -> Verdict
    {
        var record = try await ReplayTests.record(name)
        edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test(arguments: ["books-second-page", "books-open-database", "books-long-lock", "post-mail-refused"])
    func `the advised entries are enough, and are listed for the approval`(name: String) async throws {
        let entries = try await replay(name).reason.matches(of: /--may-differ '(.*?)'/).map { String($0.1) }
        let found = try await replay(name) { $0.rules?.mayDiffer = entries }
        #expect(found.result == .passed, "\(found.reason)")
        // One entry for a log allows all its errors.
        #expect(found.change?.count(of: .declared) ?? 0 >= entries.count)
        #expect(found.notes?.contains { $0.contains("matched nothing") } != true)
    }

    @Test func `a declared outage has a limit too`() async throws {
        #expect(
            try await replay("post-long-outage") { $0.rules?.mayDiffer = ["outage: 1m"] }.cause == .outage)
    }

    @Test(arguments: [("books-long-lock", Verdict.Cause.host), ("books-no-login", .answers)])
    func `a busy host explains an outage, and no wrong answer`(name: String, cause: Verdict.Cause)
        async throws
    {
        #expect(
            try await replay(name) { $0.host.delays = [.init(span: 0...1000, share: 0.1)] }.cause == cause)
    }

    @Test(arguments: [("cluster-policy-wide", false), ("post-mail-refused", true)], [0, 1])
    func `one round shows new errors only if their service has none in the base`(
        recording: (name: String, isShown: Bool), leftOut: Int
    ) async throws {
        let found = try await replay(recording.name) { $0.answers?.rounds.remove(at: leftOut) }
        #expect(found.reason.contains("new error") == recording.isShown)
    }

    @Test(arguments: [("household-no-udp", "home", true), ("books-both-renamed", "office", false)])
    func `a UDP port is named, and is unproven if the firewall of its machine has changed`(
        name: String, machine: String, hasOtherRules: Bool
    ) async throws {
        let time = Answer(
            kind: .udp, place: machine, name: "UDP port 123", outcome: .works, port: 123, service: "chrony")
        let found = try await replay(name) { record in
            let rounds = record.answers?.rounds ?? []
            record.answers?.rounds = rounds.map { round in
                var answers = round.answers
                answers.all.append(time)
                return .init(answers, wait: round.wait, isAfterBoot: round.isAfterBoot)
            }
        }
        let service = "chrony on \(machine) (123)"
        #expect(found.notes?.contains("Nobody asks the UDP ports of these services: \(service).") == true)
        #expect(
            found.change?.effects.contains { $0.kind == .notSeen && $0.detail.contains(service) }
                == hasOtherRules)
    }

    @Test func `a lost guard can be declared, and the lab's own ports get no note`() async throws {
        let found = try await replay("charts-home-only-dropped") {
            $0.rules?.mayDiffer = ["pi1: route https://go.acme.test/*"]
        }
        #expect(found.result == .passed, "\(found.reason)")
        #expect(found.change?.count(of: .declared) == 2)
        #expect(found.notes?.contains { $0.hasPrefix("Only the port") } != true)
    }

    @Test func `with real backups, no address and no line of a log is shown`() async throws {
        for isWithheld in [false, true] {
            let found = try await replay("post-mail-refused") { record in
                record.withholdsOutput = isWithheld
                record.section.hasBegun = true
            }
            let text = String(decoding: try JSONEncoder().encode(found), as: UTF8.self)
            #expect(found.cause == .answers)
            #expect(text.contains("admin@") != isWithheld && text.contains("open database") != isWithheld)
        }
    }

    @Test(arguments: ["books-both-renamed", "post-larger-letters", "household-gitea", "household-hardened"])
    func `a harmless change says what was asked, and gets no warning`(name: String) async throws {
        let found = try await replay(name)
        #expect(found.warnings == nil)
        #expect(found.checks?.contains { $0.name == "answers" && $0.seen.contains("port") } == true)
    }
}
