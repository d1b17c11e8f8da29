import Basics
import Findings
import Surveys
import Testing

@testable import Questions

struct AnswerComparisonTests {
    private func round(_ all: [Answer]) -> Answers {
        var answers = Answers()
        answers.all = all
        return answers
    }

    private func differences(_ base: [Answer], _ now: [Answer]) -> [AnswerDifference] {
        AnswerComparison(of: round(now), with: BaseAnswers(round(base))).differences
    }

    @Test(arguments: [
        ("status 200", "status 200"),
        ("status 404 after a redirect to /reset/Zq", "status 404 after a redirect to [withheld]"),
    ])
    func `evidence does not keep where a page has redirected to`(said: String, kept: String) {
        var page = answer(.page)
        page.said = said
        var answers = Answers()
        answers.add(.init(answers: [page], unasked: [], ways: nil, chosen: "", view: ""))
        #expect(answers.all.map(\.said.withoutQuotes) == [kept])
    }

    private func answer(
        _ kind: Answer.Kind, _ outcome: Answer.Outcome = .works, matters: Bool = true,
        grants: Set<String> = []
    ) -> Answer {
        Answer(
            kind: kind, place: "web", name: "\(kind) 80", outcome: outcome, matters: matters, grants: grants,
            port: 80,
            service: "nginx")
    }

    @Test(
        arguments: [
            (.works, .works, true, nil), (.works, .broken, false, .lost), (.works, .refused, true, .lost),
            (.works, .missing, true, .lost), (.works, .missing, false, .listed),
            (.works, .login, true, .lost), (.works, .limited, true, .lost), (.login, .login, true, nil),
            (.login, .works, false, .opened), (.refused, .works, true, .opened),
            (.login, .refused, true, .lost),
            (.login, .silent, true, .lost), (.broken, .works, true, nil), (.broken, .missing, true, nil),
        ] as [(Answer.Outcome, Answer.Outcome, Bool, AnswerDifference.Weight?)])
    func `a page is judged by its status, and by whether it is still linked`(
        old: Answer.Outcome, new: Answer.Outcome, isLinked: Bool, weight: AnswerDifference.Weight?
    ) {
        #expect(
            differences([answer(.page, old)], [answer(.page, new, matters: isLinked)]).first?.weight == weight
        )
    }

    @Test(arguments: [
        (true, Answer.Outcome.missing, true), (false, .works, true), (false, .login, true),
        (false, .missing, false),
    ])
    func `a closed port is named without its pages, and fails if it was in use or had a site`(
        isUsed: Bool, page: Answer.Outcome, fails: Bool
    ) {
        let found = differences(
            [answer(.port, matters: isUsed), answer(.page, page)],
            [answer(.port, .silent), answer(.page, .silent)])
        #expect(found.map(\.weight) == [fails ? .lost : .unsure])
    }

    @Test(arguments: [(["invoices": 1], false), (["menus": 3], true), ([:], true)])
    func `a page must still show some rows of each table`(shows: [String: Int], fails: Bool) {
        var (old, new) = (answer(.page), answer(.page))
        old.shows = ["invoices": 25]
        new.shows = shows
        let expected = fails ? ["showed 25 rows of `invoices`, and shows none"] : []
        #expect(differences([old], [new]).filter(\.isFailure).map(\.detail) == expected)
    }

    @Test func `rows that the base shows only once are named, and not demanded`() {
        var (first, second) = (answer(.page), answer(.page))
        first.shows = ["invoices": 25, "news": 3]
        second.shows = ["invoices": 25]
        var base = BaseAnswers(round([first]))
        base.confirm(by: round([second]))
        #expect(base.varying == ["the rows of news on web: page 80"])
        #expect(AnswerComparison(of: round([second]), with: base).differences == [])
    }

    @Test(arguments: [(true, AnswerDifference.Weight.lost), (false, .unsure)])
    func `a variable that is gone fails, unless the image is new`(
        hasSameImage: Bool, weight: AnswerDifference.Weight
    ) {
        let gone = answer(.variable, .missing, matters: hasSameImage)
        #expect(differences([answer(.variable)], [gone]).map(\.weight) == [weight])
    }

    @Test func `a database that only one round of the base uses does not hide a move`() {
        var base = BaseAnswers(round([answer(.database, grants: ["erp", "postgres"])]))
        base.confirm(by: round([answer(.database, grants: ["erp"])]))
        let found = AnswerComparison(of: round([answer(.database, grants: ["other"])]), with: base)
        #expect(found.differences.map(\.detail) == ["was erp, and is now other"])
    }

    private func page(_ host: String, _ outcome: Answer.Outcome = .works, to other: String? = nil) -> Answer {
        var page = answer(.page, outcome)
        page.name = "page https://\(host)/"
        page.otherHost = other
        return page
    }

    @Test func `a page may redirect only to a host that the base knows`() {
        let others = [page("www"), page("wiki", .login, to: "sso")]
        func weights(_ old: Answer, _ new: Answer) -> [AnswerDifference.Weight] {
            differences(others + [old], others + [new]).map(\.weight)
        }
        #expect(weights(page("erp"), page("erp", to: "epr")) == [.lost])
        #expect(weights(page("erp"), page("erp", .login, to: "epr")) == [.lost])
        #expect(weights(page("erp", .login, to: "sso"), page("erp", .login, to: "sos")) == [.lost])
        #expect(weights(page("erp", .login), page("erp", to: "www")) == [.opened])
        #expect(weights(page("erp"), page("erp", to: "www")) == [.listed])
        #expect(weights(page("erp"), page("erp", .login, to: "sso")) == [.lost])
        #expect(weights(page("erp", to: "shop"), page("erp", to: "shop")).isEmpty)
        let circle = differences([page("a"), page("b")], [page("a", to: "b"), page("b", to: "a")])
        #expect(circle.map(\.weight) == [.lost, .lost])
    }

    @Test func `a limit may stop some requests to a site, and not all`() {
        let limited = page("erp", .limited)
        var other = page("erp")
        other.name += "orders"
        #expect(differences([other, page("erp")], [other, limited]).map(\.weight) == [.listed])
        #expect(differences([page("www"), page("erp")], [page("www"), limited]).map(\.weight) == [.lost])
    }

    @Test(arguments: [([:], true), (["news": 3], false)])
    func `a login with status 200 may stand beside a page, and not in its place`(
        shows: [String: Int], fails: Bool
    ) {
        var old = page("www")
        old.shows = shows
        var new = old
        new.login = "form"
        #expect(differences([old], [new]).map(\.weight) == (fails ? [.lost] : []))
    }

    @Test(
        arguments: [
            ("lab/ledger/commit/0c5e19a7b3d24f68a1907e5bc4d3f2a6178b90de", false, nil),
            ("jobs/3f2b8c1e-9a4d-4e6f-b7c8-1d2e3f4a5b6c", false, nil),
            ("lab/ledger/commit/0c5e19a7b3d24f68a1907e5bc4d3f2a6178b90de", true, .lost),
            ("invoices/20270109", false, .listed),
        ] as [(String, Bool, AnswerDifference.Weight?)])
    func `a page with an id of the base's sandbox is no effect, unless it is still linked`(
        path: String, isLinked: Bool, weight: AnswerDifference.Weight?
    ) {
        var old = page("git")
        old.name += path
        var new = old
        new.outcome = .missing
        new.matters = isLinked
        #expect(differences([old], [new]).first?.weight == weight)
    }

    @Test func `a route may not vanish, even if its app had no page at its path`() {
        var routed = page("erp", .missing)
        routed.isRouted = true
        #expect(differences([routed], [page("erp", .missing)]).map(\.weight) == [.lost])
        #expect(differences([routed], [routed]).isEmpty)
    }

    @Test func `neither an old nor a new server may be open to strangers`() throws {
        let open = [answer(.port), answer(.stranger, grants: ["read keys"])]
        let found = differences([answer(.port, .silent)], open)
        #expect(found.map(\.weight) == [.opened, .listed])
        #expect(try #require(found.first).entries(among: Declarations(patterns: ["web: port 80"])).isEmpty)
        #expect(differences([], open).map(\.weight) == [.opened, .listed])
        #expect(differences(open, open).isEmpty)
    }

    @Test func `a generated key keeps its value, wherever it is then`() {
        let written = answer(.key, matters: false, grants: ["a"])
        var moved = answer(.key, grants: ["a"])
        moved.name = "key in another file"
        #expect(differences([written], [answer(.key, grants: ["b"])]).map(\.weight) == [.lost])
        #expect(
            differences([written], [answer(.key, matters: false, grants: ["b"])]).map(\.weight) == [.unsure])
        #expect(differences([written], [answer(.key, grants: ["b"]), moved]).isEmpty)
    }

    @Test func `an answer that varies in the base is named, and left out`() {
        var base = BaseAnswers(round([answer(.page)]))
        base.confirm(by: round([answer(.page, .broken)]))
        #expect(base.varying == ["web: page 80"])
        #expect(AnswerComparison(of: round([answer(.page, .broken)]), with: base).differences.isEmpty)
    }

    @Test func `only a timeout may be the host's fault`() {
        var late = answer(.page, .silent)
        late.isLate = true
        let base = BaseAnswers(round([answer(.page)]))
        #expect(base.differsByTimeout(from: round([late])))
        #expect(!base.differsByTimeout(from: round([answer(.page, .broken)])))
    }

    @Test func `a timeout in each round is no answer, unless a firewall drops the port`() {
        var late = [answer(.page, .silent), answer(.port, .silent)]
        for index in late.indices { late[index].isLate = true }
        let base = BaseAnswers(round([late[0], answer(.port)]))
        #expect(base.hasTimeout && base.timeouts == ["web: page 80"])
        #expect(!BaseAnswers(round(late)).hasTimeout)
    }

    @Test func `a UDP port is named, and does not count as asked`() {
        let base = BaseAnswers(round([answer(.udp), answer(.port)]))
        #expect(base.udpServices(besides: Answers()) == ["web": ["nginx on web (80)"]])
        #expect(base.summary == "1 port" && base.knownOnlyByPort == ["nginx on web (80)"])
    }

    @Test func `an error fails if it is new and repeated`() {
        #expect(differences([], [answer(.error)]).map(\.weight) == [.lost])
        #expect(differences([], [answer(.error, matters: false)]).isEmpty)
        #expect(differences([answer(.error, matters: false)], [answer(.error)]).isEmpty)
    }

    @Test func `a service is named if only its port was asked`() {
        #expect(BaseAnswers(round([answer(.port)])).knownOnlyByPort == ["nginx on web (80)"])
        #expect(BaseAnswers(round([answer(.port), answer(.page)])).knownOnlyByPort.isEmpty)
    }

    @Test func `questions that could not be asked are not taken for lost answers`() {
        var now = Answers()
        now.unasked = [.init(kind: .role, place: "vault", reason: "no answer in time")]
        let found = AnswerComparison(of: now, with: BaseAnswers(round([answer(.role, grants: ["read a"])])))
        #expect(
            found.differences.isEmpty
                && found.unasked.map(\.words) == ["vault: Vault roles (no answer in time)"])
    }
}
