import Basics

/// The labels with the version of a chart.
///
/// Helm puts them on each object, so that each changes with every release.
enum ChartVersions {
    private static let labels = ["helm.sh/chart", "chart", "app.kubernetes.io/version"]

    /// Whether a field is such a label of an object, or of the pods that it makes.
    static func isLabel(_ path: String) -> Bool {
        labels.contains { path.hasSuffix("metadata.labels.\($0)") }
    }

    /// Returns one effect for all objects whose labels of this kind have changed; nil if there are none.
    static func effect(from earlier: [LabSurvey.Item], to laterByID: [String: LabSurvey.Item]) -> Effect? {
        var count = 0
        var versions: [String] = []
        for old in earlier where old.place == "kubernetes" {
            guard let new = laterByID[old.id] else { continue }
            let paths = Set(old.parts.keys).union(new.parts.keys)
            guard paths.contains(where: { isLabel($0) && old.parts[$0] != new.parts[$0] }) else { continue }
            count += 1
            let path = labels.map { "metadata.labels.\($0)" }.first {
                old.plainValues?[$0] != new.plainValues?[$0]
            }
            if let path, let before = old.plainValues?[path], let after = new.plainValues?[path] {
                versions.append("\(before) → \(after)")
            }
        }
        guard count > 0 else { return nil }
        let item = LabSurvey.Item(
            .definition, "of the version labels of \(count.counting("object"))", in: "kubernetes")
        return Effect(.changed, item, versions.isEmpty ? "edited" : versions.distinct.joined(separator: ", "))
    }
}
