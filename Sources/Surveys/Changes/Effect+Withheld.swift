import Basics

extension Effect {
    /// The kinds of item whose names come from a schema or from the plays, and never from production's data.
    private static let named: Set<LabSurvey.Kind> = [
        .machine, .table, .view, .sequence, .unit, .timer, .container, .workload, .application, .port,
    ]

    /// Some effects on real data, without a value and without the name of a user's file.
    ///
    /// - Parameter installed: The paths that tasks have installed.
    package static func withheld(_ effects: [Effect], installed: Set<String>) -> [Effect] {
        let isNamed = { (one: Effect) in
            named.contains(one.item.kind) || installed.contains(one.item.name)
                || one.item.about["database"] != nil
        }
        let shown = effects.filter(isNamed).map { one in
            var plain = one
            // A database in one file has the name of that file.
            if one.item.server == nil { plain.what = one.what.replacing(/(?s) \(.*/, with: "") }
            if one.kind == .notSeen || one.item.kind.isInFolder || one.detail.contains(/\/|moved to/) {
                plain.detail = one.kind.verb
            }
            return plain
        }
        let others = Dictionary(grouping: effects.filter { !isNamed($0) }) {
            "\($0.item.place) \($0.item.kind) \($0.kind)"
        }
        return shown
            + others.sorted { $0.key < $1.key }.map { _, group in
                var all = group[0]
                all.what =
                    "\(all.item.place): \(group.map(\.count).reduce(0, +).counting(all.item.kind.rawValue))"
                all.detail = all.kind.verb
                all.entries = []
                return all
            }
    }
}

extension Effect.Kind {
    fileprivate var verb: String {
        switch self {
        case .lost, .declared: "lost or overwritten"
        case .notSeen: "could not be compared"
        case .removed: "removed"
        case .changed: "changed"
        case .added: "added"
        }
    }
}
