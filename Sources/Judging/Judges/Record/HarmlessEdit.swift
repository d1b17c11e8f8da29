/// An edit of one Kubernetes object, of which the lab ignores a part.
///
/// The lab need not prove an edit that cannot take anything away from production.
struct HarmlessEdit {
    /// The object's `KIND NAMESPACE/NAME`.
    let object: String
    /// All objects, before the change and after it.
    let old: IgnoredFields.Objects
    let new: IgnoredFields.Objects

    /// The value of each field, by its path.
    ///
    /// A new object has no fields before the edit.
    var before: [String: String] { old[object] ?? [:] }
    private var after: [String: String] { new[object] ?? [:] }

    private var kind: Substring { object.prefix { $0 != " " } }

    /// Whether the edit of an object that the lab ignores as a whole can take nothing away.
    var sparesAll: Bool {
        guard before.isEmpty else { return onlyAddsRules }
        if kind == "HorizontalPodAutoscaler" { return scalesPodsWithoutData }
        return kind.contains(/^(PrometheusRule|\w*(Monitor|Dashboard|Scrape(Config)?))(\.|$)/)
    }

    private var onlyAddsRules: Bool {
        func settings(in fields: [String: String]) -> [String: String] {
            fields.filter { $0.key.hasPrefix("spec.") && !AlertRules.isOfRules($0.key) }
        }
        return settings(in: before) == settings(in: after)
            && AlertRules(in: old).keepsRules(of: object, in: AlertRules(in: new))
    }

    /// A further pod would write to the same files, or begin with none.
    private var scalesPodsWithoutData: Bool {
        let namespace = object.drop { $0 != " " }.prefix { $0 != "/" }
        guard let kind = after["spec.scaleTargetRef.kind"], let name = after["spec.scaleTargetRef.name"],
            let workload = new["\(kind)\(namespace)/\(name)"]
        else { return false }
        return !workload.keys.contains {
            $0.contains(/\.(persistentVolumeClaim|volumeClaimTemplates|hostPath)/)
        }
    }

    /// Whether the edit of one field can take nothing away.
    ///
    /// - Parameter isOfAnotherController: Whether production gives this route to a controller that the lab lacks.
    func spares(_ field: String, isOfAnotherController: Bool) -> Bool {
        if field.hasPrefix("metadata.annotations.") {
            // The annotations of a claim are the settings of its storage.
            let isRoute = kind == "Service" || kind.hasPrefix("Ingress")
            return isRoute && before[field] == nil && !isOfAnotherController
        }
        if field.contains(".tolerations[") {
            return tolerations(in: before).isSubset(of: tolerations(in: after))
        }
        if field.contains(".preferredDuringScheduling") { return true }
        return field.contains(".nodeAffinity.") && onlyAvoidsNodes
    }

    /// Their order does not matter, so each is a set of fields without its place in the list.
    private func tolerations(in fields: [String: String]) -> Set<[Substring: String]> {
        var byIndex: [Substring: [Substring: String]] = [:]
        for (path, value) in fields {
            guard let match = path.firstMatch(of: /\.tolerations\[(\d+)\]\.(.*)/) else { continue }
            byIndex[match.1, default: [:]][match.2] = value
        }
        return Set(byIndex.values)
    }

    private var onlyAvoidsNodes: Bool {
        after.allSatisfy { path, value in
            let isDemand = path.contains(".nodeAffinity.required") && path.hasSuffix(".operator")
            return !isDemand || ["NotIn", "DoesNotExist"].contains(value)
        }
    }
}
