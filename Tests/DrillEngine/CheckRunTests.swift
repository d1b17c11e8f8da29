import Evidence
import Foundation
import Ledger
import Testing

@testable import DrillEngine

/// The verdict of a fidelity gate or an applied change.
struct CheckRunTests {
    private func judged(_ holds: [Bool], after ending: (any Error)? = nil) -> String {
        var draft = Verdict(drill: "Canary", case: "c")
        draft.checks = holds.enumerated().map { .init(name: "link \($0)", holds: $1, seen: "seen\nits diff") }
        let verdict = CheckRun.judged(draft, after: ending)
        return "\(verdict.result): \(verdict.reason)"
    }

    @Test func `passes only if something was checked, all of it holds, and it came to its end`() {
        #expect(judged([true, true]) == "passed: all 2 checks hold")
        #expect(judged([true, false]) == "failed: link 1: seen")
        #expect(judged([]) == "unproven: nothing was checked")
        #expect(judged([true], after: NotYet("no answer")) == "unproven: no answer")
        #expect(judged([true], after: CancellationError()) == "unproven: \(Verdict.wasCutOff)")
        #expect(judged([false], after: DrillEnding.failed("R.md:3")) == "failed: R.md:3; link 0: seen")
    }

    /// The account of writes that were answered at these seconds, with a change at second 2.
    private func accounts(
        _ answers: [(second: Int, event: String)], found: [Int], isRead: Bool = true
    ) throws -> [LedgerAccount] {
        var lines = [#"{"at":0,"detail":"write","event":"began","prefix":"p"}"#]
        for (index, answer) in answers.enumerated() {
            lines += ["sent", answer.event].map {
                #"{"at":\#(answer.second),"event":"\#($0)","number":\#(index + 1),"store":"app"}"#
            }
        }
        lines.append(#"{"at":90,"detail":"read","event":"began","prefix":"p"}"#)
        lines += found.map {
            let content = LedgerContent.of(store: "app", prefix: "p", number: $0)
            return #"{"at":91,"content":"\#(content)","event":"found","number":\#($0),"store":"app"}"#
        }
        if isRead { lines.append(#"{"at":92,"count":\#(found.count),"event":"read","store":"app"}"#) }
        return try LedgerJournal(parsing: Data((lines.joined(separator: "\n") + "\n").utf8))
            .accounts(since: 2, conceding: [:])
    }

    /// The names of the checks that do not hold.
    private func checks(
        _ answers: [(second: Int, event: String)], found: [Int], isRead: Bool = true
    ) throws -> [String] {
        let accounts = try accounts(answers, found: found, isRead: isRead)
        return try CheckRun.checks(of: accounts, stores: 1, allowing: .seconds(30)).filter { !$0.holds }.map(
            \.name)
    }

    @Test func `a long outage fails a change, but on emulated machines it proves nothing`() throws {
        let ok = "acknowledged"
        func doubts(_ accounts: [LedgerAccount], on accelerator: String) throws -> Bool {
            let checks = try CheckRun.checks(of: accounts, stores: 1, allowing: .seconds(30))
            return CheckRun.doubt(about: checks, of: accounts, accelerator: accelerator) != nil
        }
        let late = try accounts([(1, ok), (40, ok)], found: [1, 2])
        #expect(try doubts(late, on: "emulation") && !doubts(late, on: "kvm"))
        #expect(try !doubts(accounts([(1, ok), (40, ok)], found: [2]), on: "emulation"), "a loss is a loss")
        #expect(
            try !doubts(accounts([(1, ok), (40, "refused")], found: [1]), on: "emulation"),
            "it never came back")
        let slowed = try CheckRun.checks(of: late, stores: 1, allowing: .seconds(30), beyond: ["app": 27])
        #expect(slowed.allSatisfy { $0.holds }, "a client's own pause is no outage")
    }

    @Test func `an applied change is judged by its longest outage and by its ledger`() throws {
        let ok = "acknowledged"
        #expect(try checks([(1, ok), (25, ok), (50, "refused"), (54, ok)], found: [1, 2, 4]) == [])
        #expect(try checks([(1, ok), (3, "refused"), (40, ok)], found: [1, 3]) == ["outage"])
        #expect(try checks([(1, ok), (3, ok), (4, "refused")], found: [1, 2]) == ["outage"])
        #expect(try checks([(1, ok), (3, ok)], found: [2]) == ["ledger"])
        #expect(throws: DrillEnding.self) { try checks([(1, ok), (3, ok)], found: [], isRead: false) }
    }
}
