extension LabSurvey {
    /// The digest of each field of Kubernetes' objects, by the object's `KIND NAMESPACE/NAME` and the field's path.
    package var kubernetesFields: [String: [String: String]] {
        var objects: [String: [String: String]] = [:]
        for item in items where item.place == "kubernetes" {
            // The other parts are the survey's own, such as `the entries of spec`.
            let fields = item.parts.filter { path, _ in !path.hasPrefix("the ") }
            if item.kind == .definition { objects[String(item.name.trimmingPrefix("of "))] = fields }
            if item.kind == .application { objects["Application.argoproj.io \(item.name)"] = fields }
        }
        return objects
    }
}
