/// This extension orders and summarizes a list of findings for the user.
extension [SurveyComparison.ItemFinding] {
    /// The findings in the order that tells the user the most.
    ///
    /// Severe findings come first, but different sorts of finding take turns. For example, one table with lost rows and
    /// one stopped unit come before a second table with lost rows. A lost or replaced private key comes first of all.
    /// Files that anybody can create again come last.
    var mostTellingFirst: Self {
        let keys = filter(\.isOfLostKey)
        let others = filter { !$0.isOfLostKey }
        let valuable = others.filter { $0.worth != .none }
        let replaceable = others.filter { $0.worth == .none }

        var ordered = Array(keys.prefix(1))
        ordered += (Array(keys.dropFirst()) + valuable).inRounds
        ordered += replaceable.inRounds
        return ordered
    }

    /// The most severe finding of each category, then the second finding of each category, and so on.
    private var inRounds: Self {
        var countsByCategory: [FindingCategory: Int] = [:]
        var rounds: [Self] = []
        for finding in sorted(by: { $0.gravity < $1.gravity }) {
            let round = countsByCategory[finding.category, default: 0]
            countsByCategory[finding.category] = round + 1
            if round == rounds.count { rounds.append([]) }
            rounds[round].append(finding)
        }
        return Array(rounds.joined())
    }

    package var summary: String { facts.joined(separator: "; ") }

    /// One sentence for each of the first findings, and a last one with the number of the remaining findings.
    ///
    /// The first two findings are always shown. More follow while the text is short, but no more than there are
    /// categories.
    package var facts: [String] {
        let categoryCount = Set(map(\.category)).count
        var shown: [String] = []
        for var finding in self {
            finding.changes = [ItemChange](finding.changes.prefix(1))
            let isShort = shown.joined().count + finding.words.count <= 200
            let hasRoom = shown.count < categoryCount && isShort
            guard shown.count < 2 || hasRoom else { break }
            shown.append(finding.words)
        }
        let hiddenCount = count - shown.count
        if hiddenCount > 0 { shown.append("the report has \(hiddenCount) more") }
        return shown
    }
}

/// A group of similar findings, such as all tables that have lost rows.
private struct FindingCategory: Hashable {
    let kind: LabSurvey.Kind
    let aspect: Aspect?
}

extension SurveyComparison.ItemFinding {
    fileprivate var category: FindingCategory {
        // The names are dropped, so that similar findings share a category. For example, a lost trigger and a lost index
        // are both a `part`, and two lost grants are both a `state`.
        switch changes.first?.aspect {
        case .part: FindingCategory(kind: item.kind, aspect: .part(""))
        case .state: FindingCategory(kind: item.kind, aspect: .state(""))
        case let aspect: FindingCategory(kind: item.kind, aspect: aspect)
        }
    }

    /// Whether a private key is gone or has other content.
    fileprivate var isOfLostKey: Bool { worth == .key && gravity <= .otherContent }
}
