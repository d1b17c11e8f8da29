extension [SurveyComparison.ItemFinding] {
    /// The findings, with the most important first.
    ///
    /// If private keys are lost, one of them comes first. Files that are easy to create again come last. The other
    /// findings alternate by category, for example a damaged table, a stopped service, and then the next damaged table.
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

    /// The first few findings as sentences, followed by a note such as "the report has 4 more".
    package var facts: [String] {
        let causes = byCause
        let categoryCount = Set(causes.map(\.category)).count
        var shown: [String] = []
        for var finding in causes {
            finding.changes = [ItemChange](finding.changes.prefix(1))
            let isShort = shown.joined().count + finding.words.count <= 200
            let hasRoom = shown.count < categoryCount && isShort
            let isAlwaysShown = shown.count < 2
            guard isAlwaysShown || hasRoom else { break }
            shown.append(finding.words)
        }
        let hiddenCount = causes.count - shown.count
        if hiddenCount > 0 { shown.append("the report has \(hiddenCount) more") }
        return shown
    }
}

private struct FindingCategory: Hashable {
    let kind: LabSurvey.Kind
    let aspect: Aspect?
}

extension SurveyComparison.ItemFinding {
    fileprivate var category: FindingCategory {
        // Drop the name, so that similar changes share a category, such as a lost index and a lost trigger.
        switch changes.first?.aspect {
        case .part: FindingCategory(kind: item.kind, aspect: .part(""))
        case .state: FindingCategory(kind: item.kind, aspect: .state(""))
        case let aspect: FindingCategory(kind: item.kind, aspect: aspect)
        }
    }

    fileprivate var isOfLostKey: Bool { worth == .key && gravity <= .otherContent }
}
