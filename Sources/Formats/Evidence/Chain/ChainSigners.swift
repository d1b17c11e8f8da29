/// Finds out who signed the entries of a log, in parallel on all processors.
///
/// The entry for a case's end names, by hash, the entry for its beginning. If both claim the same key, a valid
/// signature on the end also vouches for the beginning, whose own signature is then not checked. This saves time,
/// because a signature takes longer than all other checks of an entry. Every verdict's own signature is checked.
struct ChainSigners: Sendable {
    private let entries: [ChainEntry?]
    /// Maps the index of a case's start entry to the index of the end entry that vouches for it.
    private let ends: [Int: Int]

    init(of entries: [ChainEntry?]) {
        self.entries = entries
        var ends: [Int: Int] = [:]
        for (place, end) in entries.enumerated() {
            guard let end, end.keyid != nil, let begun = end.link.begun,
                entries.indices.contains(begun.index),
                let beginning = entries[begun.index], beginning.link.begun == nil,
                beginning.sha256 == begun.sha256, beginning.keyid == end.keyid
            else { continue }
            ends[begun.index] = place
        }
        self.ends = ends
    }

    /// For each entry the key that signed it, nil if it is unsigned, or what is wrong with its signature.
    func check() -> [Result<PublicKey?, ChainEntry.Problem>] {
        let own = Processors.map(entries.count) { place -> Result<PublicKey?, ChainEntry.Problem>? in
            ends[place] == nil ? entries[place]?.signer() ?? .success(nil) : nil
        }
        return Processors.map(entries.count) { place in
            if let end = ends[place], case .success(let key)? = own[end] { return .success(key) }
            return own[place] ?? entries[place]?.signer() ?? .success(nil)
        }
    }
}
