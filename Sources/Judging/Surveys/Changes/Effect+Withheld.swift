import Basics

extension Effect {
    /// The kinds of item whose names may be shown, because they come from a database schema or a playbook.
    ///
    /// Other names may be private data of production, such as the name of an uploaded file.
    private static let kindsWithSafeNames: Set<LabSurvey.Kind> = [
        .machine, .table, .view, .sequence, .unit, .timer, .container, .workload, .application, .port,
    ]

    /// Removes private data from effects, for a lab into which a backup of production was restored.
    ///
    /// The result shows no stored value, and no name of a user's file.
    ///
    /// - Parameter installed: The paths that Ansible tasks have installed. These paths may be shown.
    package static func withheld(_ effects: [Effect], installed: Set<String>) -> [Effect] {
        let named = effects.filter { $0.hasSafeName(installed: installed) }
        let unnamed = effects.filter { !$0.hasSafeName(installed: installed) }
        let groups = Dictionary(grouping: unnamed) { effect in
            "\(effect.item.place) \(effect.item.kind) \(effect.kind)"
        }
        let counted = groups.sorted { $0.key < $1.key }.map { onlyCounting($0.value) }
        return named.map(\.withoutPrivateDetails) + counted
    }

    private func hasSafeName(installed: Set<String>) -> Bool {
        let isDatabaseOfServer = item.about["database"] != nil
        return Self.kindsWithSafeNames.contains(item.kind) || installed.contains(item.name)
            || isDatabaseOfServer
    }

    private var withoutPrivateDetails: Effect {
        var safe = self
        // An SQLite database is named after its file, which may be private. So shorten `table notes (anna.db)` to `table
        // notes`.
        if item.server == nil { safe.what = what.replacing(/(?s) \(.*/, with: "") }
        safe.detail = detail.replacing(/\s\(row .*/, with: "")
        // The detail may contain a private path, as in `moved to /home/anna`.
        if kind == .notSeen || item.kind.isInFolder || detail.contains(/\/|moved to/) {
            safe.detail = kind.verb
        }
        return safe
    }

    /// Joins similar effects into one that shows only their number, such as `app: 12 files`.
    private static func onlyCounting(_ group: [Effect]) -> Effect {
        let total = group.map(\.count).reduce(0, +)
        var joined = group[0]
        joined.what = "\(joined.item.place): \(total.counting(joined.item.kind.rawValue))"
        joined.detail = joined.kind.verb
        joined.entries = []
        return joined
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
