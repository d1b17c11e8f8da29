import Foundation
import Surveys

/// Reads one question on each line, and prints on one line what the later survey has lost of each item.
@main struct CompareSurveys: Decodable {
    let before: LabSurvey, after: LabSurvey
    /// The readings of a quiet run that has begun with the same first survey.
    let quiet: [LabSurvey]
    /// Whether to print what each holder may newly do instead.
    let isAboutAccess: Bool?

    static func main() throws {
        while let line = readLine() {
            let question = try JSONDecoder().decode(Self.self, from: Data(line.utf8))
            let answer = question.isAboutAccess == true ? question.access : question.losses
            try FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(answer) + Data("\n".utf8))
        }
    }

    private var access: [String: [String]] {
        Dictionary(uniqueKeysWithValues: NewAccess.all(from: before, to: after).map { ($0.holder, $0.deeds) })
    }

    private var losses: [String: [String]] {
        let churn = quiet.reduce(into: Churn()) { $0.add(Churn(from: before, to: $1)) }
        let found = SurveyComparison(from: before, to: after, churn: churn)
        let gone = Set(before.items.map(\.id)).subtracting(after.items.map(\.id))
        return (found.differences + found.unseen).reduce(into: [:]) { losses, finding in
            let (item, changes) = (finding.item, gone.contains(finding.item.id) ? [.gone] : finding.changes)
            losses["\(item.kind.rawValue) \(item.name)", default: []] +=
                changes.isEmpty || found.unseen.contains(finding)
                ? ["not seen"] : changes.map(Self.name).sorted()
        }
    }

    private static func name(of change: ItemChange) -> String {
        switch change {
        case .gone: "all"
        case .fewer(let had, let has): "\(had - has) rows"
        case .otherRows(let count, _, _): "\(count) rows"
        case .otherLines(let count, _, _, _): "\(count) lines"
        case .repeated(let count): "\(count) rows more often"
        case .otherFact(let name, _, _): name
        default: change.aspect.name
        }
    }
}
