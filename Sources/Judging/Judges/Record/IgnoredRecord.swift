package import Evidence
import Surveys

/// What a lab ignores, and what the rendered charts have shown of it before the lab was started.
package struct IgnoredRecord: Codable, Sendable {
    private let fields: IgnoredFields
    /// The kinds and names of the rendered objects.
    ///
    /// A chart does not show whether a kind has a namespace.
    private let rendered: Set<String>
    /// The rendered objects whose change the lab ignores.
    package let foreseen: [Verdict.ChangeReport.UnappliedFile]

    package init(
        _ fields: IgnoredFields, renderedBefore: IgnoredFields.Objects = [:],
        renderedAfter: IgnoredFields.Objects = [:]
    ) {
        self.fields = fields
        rendered = Set((Array(renderedBefore.keys) + renderedAfter.keys).map(Self.withoutNamespace))
        foreseen = fields.changes(from: renderedBefore, to: renderedAfter)
    }

    /// All objects whose change the lab ignores.
    ///
    /// Only the surveys have those of a downloaded chart.
    func changes(in survey: SurveyRecord?) -> [Verdict.ChangeReport.UnappliedFile] {
        guard let survey, let after = survey.readings.first?.after else { return foreseen }
        let surveyed = fields.changes(from: survey.before.kubernetesFields, to: after.kubernetesFields)
        return foreseen + surveyed.filter { !rendered.contains(Self.withoutNamespace($0.path)) }
    }

    private static func withoutNamespace(_ object: String) -> String {
        object.replacing(/\ \S*\//, with: " ")
    }
}
