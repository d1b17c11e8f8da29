import Testing

@testable import Questions

/// Tests/Python/questions/test_routes.py has the cases that need a real Traefik.
struct WaysTests {
    private func answers(page outcome: Answer.Outcome, filters: [Way.Filter]) -> Answers {
        let way = Way(
            name: "erp", app: [.init(name: "erp", port: 80)], workloads: ["erp/erp"], filters: filters)
        let host = RouteCondition(subject: .host, text: "^erp$", isWanted: true, examples: ["erp"])
        let route = Route(way: way, scheme: "https", port: 443, rule: [[host]], priority: [1], redirects: [])
        var answers = Answers()
        answers.all = [Answer(kind: .page, place: "web", name: "page https://erp/", outcome: outcome)]
        answers.ways = ["web": ClusterWays(routes: [route])]
        return answers
    }

    @Test(arguments: [(Answer.Outcome.works, Answer.Kind.page), (.refused, .route)])
    func `a lost login is reported once`(now: Answer.Outcome, kind: Answer.Kind) {
        let base = BaseAnswers(
            answers(page: .login, filters: [.init(kind: .login, name: "admins", allows: nil)]))
        let found = AnswerComparison(of: answers(page: now, filters: []), with: base).differences
        #expect(found.filter { $0.weight == .opened }.map(\.answer.kind) == [kind])
    }

    private static let home = Way.Filter(kind: .standIn, name: "localIp@file", allows: nil)
    private static let admins = Way.Filter(kind: .login, name: "admins", allows: nil)

    private static func list(_ entries: String..., named name: String = "office") -> Way.Filter {
        Way.Filter(kind: .addressList, name: name, allows: entries)
    }

    @Test(
        arguments: [
            ([], [home], "may now refuse clients, since it has got middleware localIp@file"),
            ([home], [home, admins], "may now refuse clients, since it has got a login"),
            (
                [], [list("10.0.0.0/8")],
                "may now refuse clients, since it has got a list of allowed addresses"
            ),
            ([list("10.0.0.0/8", "9.9.9.9")], [list("10.0.0.0/8")], "no longer lets in all of 9.9.9.9/32"),
            ([home], [home], nil), ([], [list("0.0.0.0/0")], nil),
            ([list("10.0.0.0/8")], [list("10.0.0.0/9", "10.128.0.0/9", named: "staff")], nil),
            ([home], [list("10.0.0.0/8", named: "localIp@file")], nil),
        ] as [([Way.Filter], [Way.Filter], String?)])
    func `a route may not shut a client out, although the lab's request passes`(
        before: [Way.Filter], now: [Way.Filter], detail: String?
    ) {
        let base = BaseAnswers(answers(page: .works, filters: before))
        let found = AnswerComparison(of: answers(page: .works, filters: now), with: base).differences
        #expect(
            found.filter(\.isFailure).map(\.sentence)
                == (detail.map { ["web: route https://erp/ \($0)"] } ?? []))
    }

    @Test func `a new login is reported once`() {
        let base = BaseAnswers(answers(page: .works, filters: []))
        let found = AnswerComparison(of: answers(page: .login, filters: [Self.admins]), with: base)
            .differences
        #expect(found.map(\.answer.kind) == [.page] && found.map(\.weight) == [.lost])
    }

    @Test(arguments: [
        ("10.1.2.3/8", "10.0.0.0/8"), (" 9.9.9.9 ", "9.9.9.9/32"), ("2001:DB8::1/32", "2001:db8::/32"),
        ("::/0", "::/0"),
        ("10.0.0.0/33", nil), ("10.0.0", nil), ("office", nil), ("", nil),
    ])
    func `a network is read however it is spelt`(text: String, network: String?) {
        #expect(Network(text)?.description == network)
    }

    /// Compares each pair of lists with the sets of their addresses, within 10.0.0.0/29.
    @Test func `an entry is new if it lets in one more address`() {
        let networks = (29...32).flatMap { prefix in
            stride(from: 0, to: 8, by: 1 << (32 - prefix)).map {
                (text: "10.0.0.\($0)/\(prefix)", addresses: Set($0..<$0 + 1 << (32 - prefix)))
            }
        }
        for first in networks {
            for second in networks {
                let earlier = AddressList([first.text, second.text])
                let new = networks.filter {
                    !$0.addresses.isSubset(of: first.addresses.union(second.addresses))
                }
                #expect(
                    AddressList(networks.map(\.text)).entries(beyond: earlier).map(\.description)
                        == new.map(\.text))
            }
        }
    }
}
