import Basics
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
    /// Those whose change takes nothing away; nil in a record of version 1.8 or older.
    private let foreseenAsHarmless: [Verdict.ChangeReport.UnappliedFile]?
    /// The alerts that only the charts of the base have; nil in a record of version 2.0 or older.
    private let foreseenAsGone: [String]?
    /// The names of the user's own images; the lab gives one without a tag to whoever asks for any tag.
    private let ownImages: [String]?

    package init(
        _ fields: IgnoredFields, ownImages: [String] = [], renderedBefore: IgnoredFields.Objects = [:],
        renderedAfter: IgnoredFields.Objects = [:]
    ) {
        self.fields = fields
        rendered = Set((Array(renderedBefore.keys) + renderedAfter.keys).map(Self.withoutNamespace))
        foreseen = fields.changes(from: renderedBefore, to: renderedAfter)
        foreseenAsHarmless = fields.harmlessChanges(from: renderedBefore, to: renderedAfter)
        foreseenAsGone = AlertRules(in: renderedBefore).alerts(goneIn: AlertRules(in: renderedAfter))
        self.ownImages = ownImages
    }

    /// All objects whose change the lab ignores, although it could take something away.
    func changes(in survey: SurveyRecord?) -> [Verdict.ChangeReport.UnappliedFile] {
        foreseen + notRendered(in: survey, foundBy: fields.changes)
    }

    func harmlessChanges(in survey: SurveyRecord?) -> [Verdict.ChangeReport.UnappliedFile] {
        (foreseenAsHarmless ?? []) + notRendered(in: survey, foundBy: fields.harmlessChanges)
    }

    /// The names of the alerts that the change has removed.
    func goneAlerts(in survey: SurveyRecord?) -> [String] {
        guard let survey, let after = survey.readings.first?.after,
            !after.unread.contains(where: { $0.place == "kubernetes" && $0.kinds.isEmpty })
        else { return foreseenAsGone ?? [] }
        let seen = AlertRules(in: survey.before.plainKubernetesFields)
            .alerts(goneIn: AlertRules(in: after.plainKubernetesFields))
        return ((foreseenAsGone ?? []) + seen).distinct
    }

    /// The names of own images that only the change uses, and that no registry was asked for.
    func newTags(in survey: SurveyRecord?) -> [String] {
        guard let survey, let after = survey.readings.first?.after else { return [] }
        // The lab may have another address for the registry.
        let own = (ownImages ?? []).map(\.fileName)
        return after.images.subtracting(survey.before.images).sorted().filter { image in
            own.contains { image.fileName.hasPrefix("\($0):") || image.fileName.hasPrefix("\($0)@") }
        }
    }

    /// Only the surveys have the objects of a downloaded chart.
    private func notRendered(
        in survey: SurveyRecord?,
        foundBy find: (IgnoredFields.Objects, IgnoredFields.Objects) -> [Verdict.ChangeReport.UnappliedFile]
    ) -> [Verdict.ChangeReport.UnappliedFile] {
        guard let survey, let after = survey.readings.first?.after else { return [] }
        return find(survey.before.plainKubernetesFields, after.plainKubernetesFields)
            .filter { !rendered.contains(Self.withoutNamespace($0.path)) }
    }

    private static func withoutNamespace(_ object: String) -> String {
        object.replacing(/\ \S*\//, with: " ")
    }
}
