extension LabSurvey {
    /// The digest of each field of Kubernetes' objects, by the object's `KIND NAMESPACE/NAME` and the field's path.
    package var kubernetesFields: [String: [String: String]] { kubernetesFields { _, _, digest in digest } }

    /// The same, with the value itself where it cannot be a secret.
    package var plainKubernetesFields: [String: [String: String]] {
        kubernetesFields { item, path, digest in
            // A value of which a part is hidden does not show each change.
            item.plainValues?[path].flatMap { $0.contains("…") ? nil : $0 } ?? digest
        }
    }

    /// The images of all containers, also of those that a CronJob will start.
    package var images: Set<String> {
        let named = items.flatMap { $0.plainValues ?? [:] }.filter { $0.key.hasSuffix("].image") }
        return Set((containers ?? []).map(\.image) + named.map(\.value))
    }

    private func kubernetesFields(as value: (Item, _ path: String, _ digest: String) -> String)
        -> [String: [String: String]]
    {
        var objects: [String: [String: String]] = [:]
        for item in items where item.place == "kubernetes" {
            // The other parts are the survey's own, such as `the entries of spec`.
            let digests = item.parts.filter { path, _ in !path.hasPrefix("the ") }
            let fields = Dictionary(uniqueKeysWithValues: digests.map { ($0, value(item, $0, $1)) })
            if item.kind == .definition { objects[String(item.name.trimmingPrefix("of "))] = fields }
            if item.kind == .application { objects["Application.argoproj.io \(item.name)"] = fields }
        }
        return objects
    }
}
