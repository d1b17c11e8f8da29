import Basics
import Foundation

/// How the rights of Vault's roles differ from those in the base.
///
/// Rights are compared per account that logs in with a role. So a role may be renamed, but no account may gain a secret.
struct RoleComparison {
    private let oldRoles: [Answer]
    private let presentRoles: [Answer]
    private let presentAccounts: Set<String>
    private let oldPaths: Set<String>
    private let presentPaths: Set<String>
    private let pathsWithoutSecret: Set<String>

    /// Takes the answers of the base and of the changed lab, by their labels.
    init(from earlier: [String: Answer], to later: [String: Answer]) {
        func paths(_ name: String, in answers: [String: Answer]) -> Set<String> {
            answers.values.first { $0.kind == .paths && $0.name == name }?.grants ?? []
        }
        oldRoles = earlier.values.filter { $0.kind == .role }
        presentRoles = later.values.filter { $0.kind == .role }
        presentAccounts = Set(presentRoles.flatMap(\.users))
        oldPaths = paths("paths", in: earlier)
        presentPaths = paths("paths", in: later)
        pathsWithoutSecret = paths("paths without a secret", in: later)
    }

    func differences(from old: Answer?, to new: Answer) -> [AnswerDifference] {
        // A new role has no earlier rights to compare with, so only what its accounts gain counts.
        let gained = grants(of: new, beyond: old?.grants ?? [])
        let ofAccounts = new.users.map { (account: $0, gained: grants(of: new, beyond: rights(of: $0))) }
        let ofAnyAccount = Set(ofAccounts.flatMap(\.gained))
        let opened = (old == nil ? ofAnyAccount : ofAnyAccount.union(gained)).filter(opensSecret)
        let others = gained.subtracting(opened).filter { old != nil || ofAnyAccount.contains($0) }
        let newcomers = ofAccounts.filter { !$0.gained.intersection(opened).isSubset(of: gained) }
        let verb = newcomers.isEmpty ? "may now" : "now lets \(newcomers.map(\.account).sorted().inWords)"
        return losses(of: old?.grants.subtracting(new.grants) ?? [], by: new)
            + difference(.opened, new, verb, opened)
            + difference(.listed, new, "may now", others.filter { oldPaths.contains(VaultRight($0).path) })
            + difference(.listed, new, "may", others.filter { !oldPaths.contains(VaultRight($0).path) })
    }

    /// A right is not lost if another role gives it to the same account, or if the role has got another name.
    func losses(of grants: Set<String>, by role: Answer) -> [AnswerDifference] {
        let isGone = !presentRoles.contains { $0.name == role.name }
        let heirs = presentRoles.filter { other in
            !other.users.isDisjoint(with: role.users)
                || isGone && !oldRoles.contains { $0.name == other.name }
        }
        let lost = grants.subtracting(heirs.flatMap(\.grants)).filter {
            presentPaths.contains(VaultRight($0).path)
        }
        return difference(.lost, role, "may no longer", lost)
    }

    /// The base was not asked about a new path of Vault's own, so its patterns say who had the right to it.
    private func grants(of role: Answer, beyond old: Set<String>) -> Set<String> {
        let patterns = old.map { VaultRight($0) }.filter(\.isOverVault)
        return role.grants.subtracting(old).filter { grant in
            let right = VaultRight(grant)
            return oldPaths.contains(right.path) || !patterns.contains { $0.covers(right) }
        }
    }

    /// Whether a grant lets a role change Vault itself, or read or change more than the metadata of what the base had.
    private func opensSecret(_ grant: String) -> Bool {
        let right = VaultRight(grant)
        guard !["list", "sudo"].contains(right.verbs) else { return false }
        // A record of version 1.8 has no patterns.
        if right.isOverVault, right.verbs != "read", oldPaths.contains("sys/*") { return true }
        return oldPaths.contains(right.path)
            && (right.verbs != "read" || !pathsWithoutSecret.contains(right.path))
    }

    /// An account's rights in the base; a new account inherits from removed ones in its namespace, as after a rename.
    private func rights(of account: String) -> Set<String> {
        func folder(_ name: String) -> [Substring] { name.split(separator: "/").dropLast() }
        var own = oldRoles.filter { role in
            role.users.contains { $0 == account || fnmatch($0, account, 0) == 0 }
        }
        if own.isEmpty, !account.contains("*") {
            own = oldRoles.filter { role in
                role.users.contains { !presentAccounts.contains($0) && folder($0) == folder(account) }
            }
        }
        return Set(own.flatMap(\.grants))
    }

    private func difference(
        _ weight: AnswerDifference.Weight, _ role: Answer, _ verb: String, _ grants: Set<String>
    ) -> [AnswerDifference] {
        if grants.isEmpty { return [] }
        return [.init(weight, role, "\(verb) \(VaultRight.words(of: VaultRight.all(in: grants)))")]
    }
}

extension Answer {
    /// The accounts that log in with a role; only Kubernetes roles list any, so another role counts as its own account.
    fileprivate var users: Set<String> { accounts ?? [name] }
}
