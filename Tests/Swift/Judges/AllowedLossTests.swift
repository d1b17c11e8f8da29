import Basics
import Testing

@testable import Judges
@testable import Ledger

/// Write number N is answered at second N; the backup begins at 2.5, the fault is at 5.5, and the section ends at 8.5.
struct AllowedLossTests {
    private func complaint(losing numbers: [Int], discards: Bool) -> String {
        let loss = AllowedLoss(
            store: "rows", injected: 5.5, confirmed: 5.7, followed: 8.5, since: 2.5, discards: discards,
            firstInFault: nil)
        let writes = (1...10).map {
            WriteHistory.Write(number: $0, sent: Double($0), answered: Double($0), outcome: .acknowledged)
        }
        let found = writes.filter { !numbers.contains($0.number) }.map {
            Reading.Found(number: $0.number, content: "")
        }
        let end = loss.end(of: numbers.map { writes[$0 - 1] }) ?? loss.confirmed
        let judgement = LedgerJudgement(
            WriteHistory(writes: writes), readings: [Reading(began: 11, found: found)], conceding: 2.5...end
        ) { _ in "" }
        return loss.words(for: judgement.unconceded.map { writes[$0 - 1] }).sentence
    }

    @Test func `one run of writes may be lost, from the backup to the restore`() {
        #expect(complaint(losing: [3, 4, 5], discards: false).isEmpty)
        #expect(complaint(losing: [3, 4, 5, 6, 7], discards: true).isEmpty)
    }

    @Test func `no key is offered for a store that only the section has damaged`() {
        let write = WriteHistory.Write(number: 6, sent: 6, answered: 6, outcome: .acknowledged)
        let loss = AllowedLoss(
            store: "rows", injected: 5.5, confirmed: 5.7, followed: 8.5, since: nil, discards: false,
            firstInFault: write)
        let words = loss.words(for: [write]).sentence
        #expect(words.hasPrefix("rows: the section has rolled this store back") && !words.contains("`"))
    }

    @Test(arguments: [
        (
            [2, 3, 4, 5],
            "rows: 1 write is lost (number 2, from 3.5 s before the fault): it is older than the backup"
        ),
        ([3], "it is older than a write that is still there"),
        (
            [9, 10],
            "(numbers 9-10, from 3.5 s after to 4.5 s after the fault): they are newer than the recovery"
        ),
    ])
    func `any other loss is explained`(numbers: [Int], words: String) {
        #expect(complaint(losing: numbers, discards: true).hasSuffix(words))
    }
}
