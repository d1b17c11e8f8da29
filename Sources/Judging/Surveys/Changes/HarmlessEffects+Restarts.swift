/// The effects that a running program may not notice before its next start.
extension HarmlessEffects {
    /// The ConfigMaps and Secrets that the change has edited, added or removed, such as `ConfigMap tools/traefik`.
    package var editedSettingsOfPods: [String] {
        each.map(\.item).filter { $0.place == "kubernetes" }.compactMap { item in
            switch item.kind {
            case .configMap: "ConfigMap \(item.name)"
            case .secret: "Secret \(item.name)"
            default: nil
            }
        }
    }

    /// Whether an effect is a part of a migration, on which no boot and no open connection of another app depends.
    ///
    /// A pooler, for example, needs its rights and its functions only when it connects.
    func isOfMigration(_ effect: Effect) -> Bool {
        let old = effect.item
        guard old.within.hasPrefix("database "), effect.kind != .removed else { return false }
        guard effect.kind == .changed, let new = last.items.first(where: { $0.id == old.id }) else {
            return true
        }
        return old.kind != .definition && old.states.allSatisfy(new.states.contains)
    }
}
