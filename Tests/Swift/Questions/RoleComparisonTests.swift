import Testing

@testable import Questions

struct RoleComparisonTests {
    private static let oldPaths: Set = ["kv/data/shop", "kv/metadata/shop", "kv/data/erp", "kv/metadata/erp"]
    private let shop = Self.role("shop", ["read kv/data/shop"], for: ["shop/shop"])
    private let erp = Self.role("erp", ["read kv/data/erp"], for: ["erp/erp"])

    private static func role(_ name: String, _ grants: Set<String>, for accounts: Set<String>? = nil)
        -> Answer
    {
        Answer(
            kind: .role, place: "vault", name: "role auth/\(name)", outcome: .works, grants: grants,
            accounts: accounts)
    }

    private func round(_ roles: [Answer], paths: Set<String>) -> Answers {
        let lists = ["paths": paths, "paths without a secret": paths.filter { $0.contains("/metadata/") }]
        var answers = Answers()
        answers.all = lists.map {
            Answer(kind: .paths, place: "vault", name: $0, outcome: .works, grants: $1)
        }
        answers.all += roles
        return answers
    }

    private func differences(_ old: [Answer], _ new: [Answer]) -> [AnswerDifference] {
        let base = BaseAnswers(round(old, paths: Self.oldPaths))
        return AnswerComparison(of: round(new, paths: Self.oldPaths.union(["kv/data/new"])), with: base)
            .differences
    }

    private func failures(_ roles: Answer...) -> [String] {
        differences([shop, erp], roles).filter(\.isFailure).map(\.detail)
    }

    @Test(
        arguments: [
            ([], "update sys/policy/*", true), ([], "delete sys/mounts/kv", true),
            (["update auth/+/role/app-*"], "update auth/kubernetes/role/*", true),
            (["update sys/mounts/+"], "update sys/mounts/*", true), ([], "read sys/mounts", false),
            (["update sys/*"], "update sys/policy/*", false),
            (["update auth/+/role/*"], "update auth/kubernetes/role/wiki", false),
        ] as [(Set<String>, String, Bool)])
    func `a new right to change Vault itself fails, unless a pattern has given it before`(
        old: Set<String>, grant: String, fails: Bool
    ) {
        let paths = Set(old.map { VaultRight($0).path } + ["sys/*"])
        let base = BaseAnswers(round([Self.role("ci", old)], paths: paths))
        let now = round([Self.role("ci", old.union([grant]))], paths: paths.union([VaultRight(grant).path]))
        #expect(AnswerComparison(of: now, with: base).differences.contains(where: \.isFailure) == fails)
    }

    @Test(
        arguments: [
            ("read kv/data/erp", .opened), ("update kv/data/shop", .opened),
            ("delete kv/metadata/erp", .opened), ("read kv/metadata/erp", .listed),
            ("list kv/data/erp", .listed), ("read kv/data/new", .listed),
        ] as [(String, AnswerDifference.Weight)])
    func `a gained right fails if it reads or writes an old secret`(
        grant: String, weight: AnswerDifference.Weight
    ) {
        var wider = shop
        wider.grants.insert(grant)
        #expect(differences([shop], [wider]).map(\.weight) == [weight])
    }

    @Test func `a role warns of what it loses`() {
        let found = differences([Self.role("a", ["read kv/data/erp", "read gone"])], [Self.role("a", [])])
        #expect(found.map(\.detail) == ["may no longer read kv/data/erp"] && found[0].weight == .lost)
    }

    @Test(arguments: ["shop/shop", "new/new", "shop/*"])
    func `a new role may not give an account an old secret`(account: String) {
        #expect(
            failures(shop, erp, Self.role("new", ["read kv/data/erp"], for: [account]))
                == ["may now read kv/data/erp"])
        #expect(failures(shop, erp, Self.role("new", ["read kv/data/new"], for: [account])).isEmpty)
    }

    @Test(arguments: [["shop/shop", "erp/erp"], ["*/shop"], ["shop/*"], ["shop/shop", "shop/default"]])
    func `an old role may not admit more accounts`(accounts: [String]) {
        #expect(
            failures(Self.role("shop", shop.grants, for: Set(accounts)), erp)
                == ["now lets \(accounts[accounts.count - 1]) read kv/data/shop"])
    }

    @Test func `a role or its account may get another name`() {
        #expect(failures(Self.role("store", shop.grants, for: ["shop/shop"]), erp).isEmpty)
        #expect(failures(Self.role("shop", shop.grants, for: ["shop/store"]), erp).isEmpty)
        let renamed = differences([Self.role("a", shop.grants)], [Self.role("b", shop.grants)])
        #expect(!renamed.contains { $0.isFailure })
    }

    @Test func `a new role does not make up for a right that another role has lost`() {
        let other = Self.role("other", shop.grants, for: ["shop/other"])
        let found = differences([shop], [Self.role("shop", [], for: ["shop/shop"]), other])
        #expect(
            found.contains { $0.weight == .lost && $0.sentence.contains("may no longer read kv/data/shop") })
    }

    @Test func `a role may admit fewer accounts`() {
        #expect(differences([Self.role("shop", shop.grants, for: ["*/shop"])], [shop]).isEmpty)
    }
}
