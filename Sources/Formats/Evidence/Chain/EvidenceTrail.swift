package import Foundation

/// A whole evidence folder, checked offline: every case that its chain names, and everything that is wrong.
///
/// The check covers the order, hashes and signatures of the chain, and the digests of the files beside it. It also
/// judges each case again from its journals, and compares the result with the verdict. ``limits`` says what the check
/// cannot exclude.
package struct EvidenceTrail: Sendable {
    package static let largestChain = (megabytes: 512, lines: 200_000)

    /// The cases, in the order in which they began.
    package let cases: [TrailCase]
    /// Lines of the chain.
    package let entries: Int
    /// The trail's present head, unsigned; nil if the chain is empty or its last line is not a valid entry.
    package let head: ChainHead?
    /// Everything that is wrong, in the chain's order; empty for a trail that verifies.
    package let problems: [TrailProblem]
    /// The ways to go on, if the chain or a file is damaged.
    package let repairs: [String]
    /// What is not wrong but worth knowing: a torn end, a case that was cut off, folders that no entry names.
    package let notes: [String]
    /// How many entries each key signed; unsigned entries are not counted.
    package let signers: [PublicKey: Int]
    /// The head that the trail was compared with; nil if none was given.
    package let trustedHead: ChainHead?
    /// The keys that are trusted; empty if none was named.
    package let trustedKeys: Set<PublicKey>

    /// Whether nothing is wrong.
    package var isSound: Bool { problems.isEmpty }

    /// Reads and checks an evidence folder.
    ///
    /// - Parameters:
    ///   - root: the folder with `chain.jsonl` and the runs.
    ///   - head: the head that was kept elsewhere; if keys are named, one of them must have signed it.
    ///   - keys: the keys that are trusted. An entry that none of them signed is not reported as trouble: look at
    ///     ``TrailCase/isTrusted``.
    ///   - progress: called with the number of cases checked so far and the number of all cases.
    /// - Throws: ``EvidenceError`` if there is no chain, if it cannot be read, or if it is empty and no head is given.
    package init(
        verifying root: URL, against head: ChainHead? = nil, trusting keys: Set<PublicKey> = [],
        progress: (Int, Int) -> Void = { _, _ in }
    ) throws {
        let reading = try ChainReading(contentsOf: root.appending(path: ChainLog.name))
        // If there is a head to compare with, an empty chain is a finding and not an error: its entries were removed.
        guard !reading.entries.isEmpty || head != nil else {
            throw EvidenceError.noEntry(in: root)
        }
        let pairing = CasePairing(reading)
        let files = CaseChecker(root: root, trusting: keys)
        var cases: [TrailCase] = []
        var problems: [TrailProblem] = []
        for first in stride(from: 0, to: pairing.cases.count, by: 64) {
            let last = min(first + 64, pairing.cases.count)
            for result in Processors.map(
                last - first, inBatchesOf: 1, { files.check(pairing.cases[first + $0]) })
            {
                switch result {
                case .success(let one):
                    cases.append(one)
                    problems += one.problems
                case .failure(let problem): problems.append(problem)
                }
            }
            progress(last, pairing.cases.count)
        }
        self.cases = cases
        self.problems =
            reading.problems + Self.problems(of: reading, against: head, trusting: keys) + pairing.problems
            + problems
        let isChainDamaged = !(reading.problems + pairing.problems).isEmpty
        repairs =
            isChainDamaged || !problems.isEmpty
            ? TrailRepair(root: root).steps(
                restoring: problems.compactMap(\.file), isChainDamaged: isChainDamaged) : []
        notes = Self.notes(reading) + files.strays(besides: pairing.folders)
        entries = reading.entries.count
        self.head = ChainHead(reading)
        signers = reading.signers.reduce(into: [:]) { counts, signer in
            if let signer { counts[signer, default: 0] += 1 }
        }
        trustedHead = head
        trustedKeys = keys
    }

    /// How the chain differs from the head that was kept.
    private static func problems(
        of reading: ChainReading, against head: ChainHead?, trusting keys: Set<PublicKey>
    ) -> [TrailProblem] {
        guard let head else { return [] }
        if !keys.isEmpty, head.signer.map(keys.contains) != true {
            return [TrailProblem("the head is not signed by a trusted key, so it proves nothing")]
        }
        guard head.count <= reading.entries.count else {
            return [
                TrailProblem(
                    "the head counts \(head.count) entries and the chain has \(reading.entries.count): "
                        + "those at the end were removed")
            ]
        }
        guard reading.sha256(at: head.count - 1) == head.hash else {
            return [
                TrailProblem(
                    line: head.count,
                    "this is not the entry that the head names: it or one before it was changed, "
                        + "or the whole chain was rewritten")
            ]
        }
        return []
    }

    /// What this check cannot rule out, in words; a kept head and trusted keys make the list shorter.
    package var limits: [String] {
        let hasKeys = !trustedKeys.isEmpty
        let byWhom = hasKeys ? "by a holder of a trusted key" : "by anybody who can write to the folder"
        guard let trustedHead else {
            return [
                "removal of entries from the end (no --head to compare with)",
                "a rewrite of the whole chain \(byWhom) (no --head to compare with)",
            ]
        }
        let later = entries - trustedHead.count
        guard later > 0 else { return [] }
        return [
            "removal of entries after the head (\(later) of \(entries)), or a rewrite of them \(byWhom)"
        ]
    }

    private static func notes(_ reading: ChainReading) -> [String] {
        var notes: [String] = []
        if reading.tornBytes > 0 {
            notes.append(
                "\(ChainLog.name) ends in \(reading.tornBytes) bytes of an incomplete entry, "
                    + "probably from a crash; the next entry will replace them")
        }
        for (index, entry) in reading.entries.enumerated() {
            if let cut = entry?.link.cutBytes {
                notes.append(
                    "\(ChainLog.name):\(index + 1): replaced \(cut) bytes of an entry that a crash left incomplete"
                )
            }
        }
        return notes
    }
}
