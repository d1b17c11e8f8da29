extension LabSurvey.State {
    /// PostgreSQL's reader gives this to each object that no leased login owns.
    static let hasLastingOwner: Self = "has an owner that does not expire"
}

extension [SurveyComparison.ItemFinding] {
    /// The findings, of which those with one cause are merged into the first; an example is a restore as another user.
    var byCause: Self {
        var merged: Self = []
        var indices: [SharedCause: Int] = [:]
        let counts = Dictionary(compactMap(\.sharedCause).map { ($0, 1) }, uniquingKeysWith: +)
        for finding in self {
            guard let cause = finding.sharedCause, counts[cause, default: 0] > 3 else {
                merged.append(finding)
                continue
            }
            if let index = indices[cause] {
                merged[index].alike.append(finding.item)
            } else {
                indices[cause] = merged.count
                merged.append(finding)
            }
        }
        return merged
    }

    /// One sentence for each cause.
    package var lines: [String] { byCause.map(\.words) }
}

/// The same new owner or mode, in the same database, volume or folder.
private struct SharedCause: Hashable {
    let parentID: String
    let changes: [String]
}

extension SurveyComparison.ItemFinding {
    /// Whether a leased login has become the item's owner.
    var isOwnedByLease: Bool { changes.contains(.lostState(.hasLastingOwner)) }

    fileprivate var sharedCause: SharedCause? {
        let isOfAccess = changes.allSatisfy(isOfOwnerOrMode)
        guard isOfAccess, !changes.isEmpty, doubt == nil, let parentID = item.parentID else { return nil }
        return SharedCause(
            parentID: parentID, changes: isOwnedByLease ? [] : changes.map { $0.words(for: .file) })
    }

    private func isOfOwnerOrMode(_ change: ItemChange) -> Bool {
        guard case .lostState(let state) = change else {
            return [.fact("owner"), .fact("mode")].contains(change.aspect)
        }
        // The rights of the earlier owner have gone with the ownership.
        let isRightOfOwner = item.facts["owner"].map { state.rawValue.hasSuffix(" to \($0)") } == true
        return state == .hasLastingOwner || isOwnedByLease && isRightOfOwner
    }

    /// The sentence for a finding that stands for others too.
    var wordsForAll: String {
        let all = [item] + alike
        let examples = all.prefix(2).map { "\($0.kind.rawValue) \($0.name)" }.joined(separator: " and ")
        let objects = "\(all.count) objects of \(item.within), such as \(examples)"
        guard !isOwnedByLease else { return "\(item.place): a leased login now owns \(objects)" }
        return
            "\(item.place): each of \(objects), \(changes.map { $0.words(for: item.kind) }.joined(separator: ", and "))"
    }
}
