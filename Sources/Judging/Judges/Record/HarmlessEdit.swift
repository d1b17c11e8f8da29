/// An edit of one Kubernetes object, of which the lab ignores a part.
///
/// The lab need not prove an edit that cannot take anything away from production.
struct HarmlessEdit {
    /// The object's `KIND NAMESPACE/NAME`.
    let object: String
    /// The value of each field, by its path.
    ///
    /// A new object has no fields before the edit.
    let before: [String: String]
    let after: [String: String]

    private var kind: Substring { object.prefix { $0 != " " } }

    /// Whether the whole object only observes others, or scales them within its own bounds.
    var isOfHarmlessKind: Bool {
        kind.contains(
            /^(HorizontalPodAutoscaler|PrometheusRule|\w*(Monitor|Dashboard|Scrape(Config)?))(\.|$)/)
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
