import Basics
import Evidence

/// An image whose source a change has edited, while the lab goes on with the same archive.
package enum UnbuiltImage {
    private static let words = "the lab has only an archive of "

    /// The reason that such a file gets among the unapplied ones.
    package static func reason(for images: [String]) -> String { words + images.joined(separator: " or ") }

    static func objection(to files: [Verdict.ChangeReport.UnappliedFile]) -> Objection? {
        let source = files.filter { $0.reason?.hasPrefix(words) == true }
        guard !source.isEmpty else { return nil }
        let facts = Dictionary(grouping: source) { $0.reason ?? "" }.map {
            "\($1.map(\.path).inWords): \($0)"
        }
        return .unproven(
            .notApplied,
            Explanation(
                ["the source of an image has changed, but the lab has run the old image"] + facts.sorted()),
            next:
                "Name its Dockerfile under `images` in the manifest, or give its new archive with `drillctl apply --image FILE`."
        )
    }
}
