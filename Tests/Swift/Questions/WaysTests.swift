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
        #expect(found.map(\.answer.kind) == [kind] && found.map(\.weight) == [.opened])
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
