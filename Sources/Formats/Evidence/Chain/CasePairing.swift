/// Pairs the start entry of each case with its end entry.
struct CasePairing: Sendable {
    /// The entries of one case.
    struct Pair: Sendable {
        /// The line of the start entry in `chain.jsonl`, counted from 1.
        let line: Int
        let began: ChainEntry
        /// The line of the end entry; like ``ended``, nil if the case was cut off.
        fileprivate(set) var lastLine: Int?
        fileprivate(set) var ended: ChainEntry?
        /// The key that signed its entries; nil if they are unsigned.
        let signer: PublicKey?
    }

    /// The cases, in the order in which they began.
    private(set) var cases: [Pair] = []
    /// Entries that do not fit in, with the reason.
    private(set) var problems: [TrailProblem] = []
    /// The index of each case in ``cases``, keyed by the hash of its start entry.
    private var places: [String: Int] = [:]
    /// The folders of the cases, below the evidence folder.
    private(set) var folders: Set<String> = []

    /// Pairs the entries of a log.
    init(_ reading: ChainReading) {
        for (index, (entry, signer)) in zip(reading.entries, reading.signers).enumerated() {
            guard let entry else { continue }
            do throws(ChainEntry.Problem) {
                try take(entry, signedBy: signer, line: index + 1)
            } catch {
                problems.append(TrailProblem(line: index + 1, "this entry \(error.words)"))
            }
        }
    }

    private mutating func take(_ entry: ChainEntry, signedBy signer: PublicKey?, line: Int)
        throws(ChainEntry.Problem)
    {
        let folder = entry.outline.folder
        guard let begun = entry.link.begun else {
            guard folders.insert(folder).inserted else {
                throw ChainEntry.Problem(words: "begins \(folder), which has already begun")
            }
            guard entry.outline.verdict == .unproven else {
                throw ChainEntry.Problem(words: "gives a verdict on \(folder), but it is a start entry")
            }
            places[entry.sha256] = cases.count
            cases.append(Pair(line: line, began: entry, signer: signer))
            return
        }
        guard let place = places[begun.sha256], cases[place].line == begun.index + 1,
            cases[place].began.outline.folder == folder
        else {
            throw ChainEntry.Problem(words: "ends \(folder), which has no start entry")
        }
        guard cases[place].ended == nil else {
            throw ChainEntry.Problem(words: "ends \(folder), which has already ended")
        }
        // Both entries of a case must have the same signer: otherwise somebody without its key could append an end.
        guard cases[place].signer == signer else {
            throw ChainEntry.Problem(
                words: "ends \(folder), but has a different signer than its start entry")
        }
        cases[place].ended = entry
        cases[place].lastLine = line
    }
}
