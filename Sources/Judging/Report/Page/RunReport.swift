package import Evidence
import Foundation
import Mustache

/// Runs of drills as one page: a single HTML file that needs no network and no script.
package struct RunReport: Sendable {
    private let runs: [RunEvidence]
    private let history: RunHistory
    private let asked: [AskedCase]

    /// Reads the named runs, or the latest if none is named, and all others for the trend.
    ///
    /// - Parameter asked: The cases that the runs were to drill together, as on a game day. Only one of several
    ///   attempts at a case then counts, and a case that was never begun is listed. Without it every attempt counts.
    /// - Throws: `EvidenceError` when one of the runs does not exist.
    package init(runs names: [String] = [], asked: [AskedCase] = [], in store: EvidenceStore) throws {
        var once: [String] = []
        for name in names where !once.contains(name) { once.append(name) }
        runs =
            once.isEmpty
            ? [try RunEvidence(in: store)] : try once.map { try RunEvidence($0, in: store) }
        self.asked = asked
        history = try RunHistory(of: store)
    }

    /// The page; every text in it that came from a run is escaped.
    package func html(data: [DataTable] = [], alerts: [String] = []) throws -> String {
        let names = runs.map(\.name)
        let title = names.count == 1 ? "Drill report \(names[0])" : "Drill report, \(names.count) runs"
        var page = ReportPage(
            runs, asked: asked, history: history, title: title, style: Self.text(PackageResources.style_css))
        page.dataTables = data.filter { !$0.rows.isEmpty || !$0.footnotes.isEmpty }
        page.alerts +=
            alerts
            + data.filter { $0.result != .passed }.map {
                "The backups of profile \($0.profile) have not passed. Their table says why."
            }
        guard let html = try Self.library().render(page, withTemplate: "page") else {
            preconditionFailure("the library holds the template it was made with")
        }
        return Markup.markingCode(in: html)
    }

    /// The templates, each with the pragma that makes ``Markup`` escape its values; partials do not inherit it.
    private static func library() throws -> MustacheLibrary {
        MustacheContentTypes.register(Markup(), named: Markup.name)
        let templates = [
            "page": PackageResources.page_mustache, "run": PackageResources.run_mustache,
            "case": PackageResources.case_mustache, "timeline": PackageResources.timeline_mustache,
            "transcript": PackageResources.transcript_mustache, "trend": PackageResources.trend_mustache,
        ]
        return MustacheLibrary(
            templates: try templates.mapValues {
                try MustacheTemplate(string: "{{% CONTENT_TYPE: \(Markup.name)}}" + text($0))
            })
    }

    private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}
