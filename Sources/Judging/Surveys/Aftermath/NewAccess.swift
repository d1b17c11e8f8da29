import Basics

extension LabSurvey {
    /// One thing that an account, a key or a binding may do, as its server says.
    struct Right: Codable, Sendable, Equatable {
        /// Such as `db: role restorer`.
        let holder: String
        /// The words after "may", such as `read tables`.
        let deed: String
        /// The ids of the items that it reaches.
        let targets: [String]
        var isOfStranger: Bool?
        /// Who has the right, if the holder is only one of the bindings that may give it to him.
        var grantee: String?

        fileprivate var key: [String] { [grantee ?? holder, deed] }
    }
}

/// An account, a key or a binding that has gained a way to the base's data, its secrets or its rights.
package struct NewAccess: Sendable {
    package let holder: String
    package let deeds: [String]
    /// Whether a client gets it without any login.
    package let isOfStranger: Bool

    /// A right to something that the base lacks takes nothing from the base.
    package static func all(from before: LabSurvey, to after: LabSurvey) -> [NewAccess] {
        guard let oldRights = before.rights, let rights = after.rights, rights != oldRights else { return [] }
        let known = Dictionary(oldRights.map { ($0.key, Set($0.targets)) }) { $0.union($1) }
        let base = before.targetsOfRights
        let gained = rights.filter { right in
            let old = known[right.key, default: []]
            return right.targets.contains { base.contains($0) && !old.contains($0) }
        }
        return Dictionary(grouping: gained, by: \.holder).sorted { $0.key < $1.key }.map { holder, own in
            NewAccess(
                holder: holder, deeds: own.map(\.deed).distinct,
                isOfStranger: own.contains { $0.isOfStranger == true })
        }
    }
}

extension LabSurvey {
    /// Without what could not be read, whose rights would all seem new.
    fileprivate var targetsOfRights: Set<String> {
        let namespaces = items.filter {
            [.workload, .claim, .secret].contains($0.kind) && $0.place == "kubernetes"
        }
        .map { "kubernetes: namespace \($0.name.prefix { $0 != "/" })" }
        return Set(items.filter { $0.doubt == nil }.map(\.id) + namespaces)
    }
}
