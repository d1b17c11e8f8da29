import Basics

extension HarmlessEffects {
    /// Gives each new user one effect, in place of one for each file that lists the users.
    ///
    /// A file keeps its own effect if anything else has changed in it.
    package func joiningAccounts(_ effects: [Effect]) -> [Effect] {
        var joined = effects
        for passwd in effects where passwd.item.name == "/etc/passwd" && passwd.kind == .changed {
            let machine = passwd.item.place
            let edits = AccountFileEdit.all(on: machine, from: first, to: last)
            let users = edits.flatMap(\.newUsers).sorted()
            guard !users.isEmpty else { continue }
            let explained = edits.filter { $0.onlyAdds(users) }.map(\.old.id)
            joined.removeAll { explained.contains($0.item.id) }
            joined += users.map { user in
                let states = edits.flatMap(\.newStates)
                let groups = states.filter { $0.hasPrefix("has \(user) in group ") }.map {
                    String($0.trimmingPrefix("has \(user) "))
                }
                let password = states.contains("has a password for \(user)") ? ["has a password"] : []
                let item = LabSurvey.Item(.definition, "account \(user)", in: machine)
                return Effect(.added, item, (groups + password).joined(separator: ", "))
            }
        }
        return joined
    }
}

/// Both versions of a file such as `/etc/passwd` or `/etc/group`.
private struct AccountFileEdit {
    let old: LabSurvey.Item
    let new: LabSurvey.Item

    static func all(on machine: String, from first: LabSurvey, to last: LabSurvey) -> [AccountFileEdit] {
        let paths = ["passwd", "group", "shadow", "gshadow", "subuid", "subgid"].map { "/etc/\($0)" }
        let newFiles = last.items.filter { $0.place == machine && paths.contains($0.name) }
        return first.items.filter { $0.place == machine && paths.contains($0.name) }.compactMap { old in
            newFiles.first { $0.name == old.name }.map { AccountFileEdit(old: old, new: $0) }
        }
    }

    var newUsers: [String] {
        let prefix = "the home of "
        return new.parts.keys.filter { $0.hasPrefix(prefix) && old.parts[$0] == nil }.map {
            String($0.dropFirst(prefix.count))
        }
    }

    var newStates: [String] { new.states.filter { !old.states.contains($0) }.map(\.rawValue) }

    /// Whether nothing has changed but that these users were added, each with at most one line.
    func onlyAdds(_ users: [String]) -> Bool {
        let areStatesTheirs = newStates.allSatisfy { state in
            users.contains {
                state.hasPrefix("has \($0) in group ") || state.hasSuffix(" password for \($0)")
            }
        }
        let addedLines = (new.count ?? 0) - (old.count ?? 0)
        return areStatesTheirs && addedLines <= users.count
            && ItemComparison(old: old, new: new).changes.isEmpty
    }
}
