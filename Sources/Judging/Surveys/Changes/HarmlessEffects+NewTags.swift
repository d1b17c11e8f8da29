extension HarmlessEffects {
    /// All effects but those on objects that have only got the new tag of an image.
    ///
    /// - Parameter usersOfImages: What uses an image that the change has replaced, such as `Deployment shop/shop`.
    package func withoutNewTags(of usersOfImages: [String]) -> [Effect] {
        let before = first.kubernetesFields
        let after = last.kubernetesFields
        let retagged = usersOfImages.filter { object in
            guard let old = before[object], let new = after[object] else { return false }
            let changed = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
            return changed.allSatisfy { $0.hasSuffix("].image") || ChartVersions.isLabel($0) }
        }
        return each.filter { effect in !retagged.contains(where: effect.item.describes) }
    }
}

extension LabSurvey.Item {
    fileprivate func describes(_ object: String) -> Bool {
        guard place == "kubernetes" else { return false }
        return switch kind {
        case .definition: name == "of \(object)"
        case .workload: about["kind"].map { "\($0) \(name)" } == object
        case .cronJob: "CronJob \(name)" == object
        default: false
        }
    }
}
