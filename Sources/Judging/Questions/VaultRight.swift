import Basics
import Foundation

/// What a role may do with one path in Vault.
struct VaultRight {
    let path: String
    /// The allowed operations, such as `read/update`.
    let verbs: String

    /// Reads grants such as `read kv/data/erp`; secrets come first, and then the paths that give further rights.
    static func all(in grants: Set<String>) -> [VaultRight] {
        let rights = Dictionary(grouping: grants.sorted().map { VaultRight($0) }, by: \.path).map {
            path, own in
            VaultRight(path: path, verbs: own.map(\.verbs).joined(separator: "/"))
        }
        return rights.sorted { ($0.rank, $0.path) < ($1.rank, $1.path) }
    }

    /// The rights in words, such as `read kv/data/erp, kv/data/shop, and update sys/policies/acl/erp`.
    static func words(of rights: [VaultRight]) -> String {
        rights.map(\.verbs).distinct.map { verbs in
            "\(verbs) \(rights.filter { $0.verbs == verbs }.map(\.path).inWords)"
        }.joined(separator: ", and ")
    }

    /// Whether it is about Vault's own settings and logins.
    var isOverVault: Bool { ["sys/", "auth/"].contains(where: path.hasPrefix) }

    /// Whether its path is a pattern for that of another right; `+` is one part of a path, and a final `*` is any rest.
    func covers(_ other: VaultRight) -> Bool {
        let isOpenEnded = path.hasSuffix("*")
        guard verbs == other.verbs, isOpenEnded || !other.path.hasSuffix("*") else { return false }
        let own = path.split(separator: "/", omittingEmptySubsequences: false)
        let others = other.path.split(separator: "/", omittingEmptySubsequences: false)
        guard isOpenEnded ? others.count >= own.count : others.count == own.count else { return false }
        return zip(own, others).allSatisfy { $0 == "+" || fnmatch(String($0), String($1), 0) == 0 }
    }

    private var rank: Int {
        if path.contains("/data/") { return 0 }
        return ["auth/", "identity/", "sys/"].contains(where: path.hasPrefix) ? 1 : 2
    }
}

extension VaultRight {
    /// Reads one grant, such as `read kv/data/erp`.
    init(_ grant: String) {
        let words = grant.split(separator: " ", maxSplits: 1)
        self.init(path: String(words[1]), verbs: String(words[0]))
    }
}
