import Testing

@testable import Questions

private func round(_ all: [Answer]) -> Answers {
    var answers = Answers()
    answers.all = all
    return answers
}

private func weights(_ base: [Answer], _ now: [Answer]) -> [AnswerDifference.Weight] {
    AnswerComparison(of: round(now), with: BaseAnswers(round(base))).differences.map(\.weight)
}

struct NumberComparisonTests {
    private func differs(_ old: String, _ new: String) -> Bool {
        !OtherNumber.pairs(from: [.init(label: "Total", text: old)], to: [.init(label: "Total", text: new)])
            .isEmpty
    }

    @Test(arguments: [
        ("3 days", "6 days"), ("1 day", "2 days"), ("1,250.50 EUR", "2,501.00 EUR"), ("12.50", "12.05"),
        ("2020-01-15", "2020-01-16"),
    ])
    func `another number in the same words differs`(old: String, new: String) {
        #expect(differs(old, new))
    }

    @Test(arguments: [
        ("1,250.50 EUR", "1.250,50 EUR"), ("1250.5", "1 250.50"), ("3 days", "3.0 days"), ("12.49", "12.5"),
        ("01/15/2020", "15/01/2020"), ("3 days", "72 hours"), ("version 1.2.3", "version 1.3.0"),
    ])
    func `another format, another unit or a version does not`(old: String, new: String) {
        #expect(!differs(old, new))
    }
}

struct FormComparisonTests {
    private func form(_ statuses: [Int], stores: Bool, hasNewFields: Bool = false) -> Answer {
        var form = Answer(kind: .form, place: "web", name: "form /edit", outcome: .works)
        form.sent = .init(mark: "zqdrillaaa", statuses: statuses, isShown: stores, hasNewFields: hasNewFields)
        return form
    }

    private func weights(_ old: Answer, _ new: Answer) -> [AnswerDifference.Weight] {
        FormComparison(of: round([new]), with: BaseAnswers(round([old]))).differences.map(\.weight)
    }

    @Test func `a form must store again, whatever its status`() {
        let old = form([200], stores: true)
        #expect(weights(old, form([200, 200], stores: false)) == [.lost])
        #expect(weights(old, form([400, 200], stores: true)).isEmpty)
    }

    @Test func `an error counts only if the base had none`() {
        #expect(weights(form([200], stores: false), form([500], stores: false)) == [.lost])
        #expect(weights(form([500], stores: false), form([500], stores: false)).isEmpty)
    }

    @Test func `it is not known why a form with new fields stores nothing, or where a form has gone`() {
        let old = form([200], stores: true)
        #expect(weights(old, form([200], stores: false, hasNewFields: true)) == [.unsure])
        #expect(weights(old, form([], stores: false)) == [.unsure])
        #expect(weights(form([200], stores: false), form([], stores: false)).isEmpty)
    }
}

struct ProgramComparisonTests {
    private func program(_ command: String, _ part: Answer.Program.Part = .beside, in service: String = "app")
        -> Answer
    {
        var answer = Answer(
            kind: .program, place: "web", name: "program \(command) in \(service)", outcome: .works,
            service: service)
        answer.program = .init(command: command, part: part)
        return answer
    }

    @Test func `a worker may get another name or its own container, but it may not be gone`() {
        let server = program("server", .first)
        let base = [server, program("worker")]
        #expect(weights(base, [server]) == [.lost])
        #expect(weights(base, [server, program("sh", .starter)]) == [.lost])
        #expect(weights(base, [server, program("mailer")]).isEmpty)
        #expect(weights(base, [server, program("mailer", .first, in: "mail")]).isEmpty)
    }
}

struct NewErrorsTests {
    private func error(_ words: String, host: Answer.Logged.Host? = nil) -> Answer {
        var answer = Answer(kind: .error, place: "web", name: "log of app", outcome: .broken, said: words)
        answer.logged = .init(quote: words, count: 5, precedesQuestions: true, unreachedHost: host)
        return answer
    }

    @Test(
        arguments: [(nil, .lost), (.outside, .listed), (.unknown, .unsure)]
            as [(Answer.Logged.Host?, AnswerDifference.Weight)])
    func `the change is not blamed for a host that no sandbox can reach`(
        host: Answer.Logged.Host?, weight: AnswerDifference.Weight
    ) {
        #expect(weights([], [error("ERROR no answer", host: host)]) == [weight])
    }

    @Test func `an old error in other words is no new one`() {
        #expect(weights([error("ERROR cannot read cache")], [error("ERROR cannot open cache")]) == [.listed])
    }
}

struct PrivacyTests {
    /// Each page has 10 texts of its own, and `data` of them are values of a table.
    private func page(data: Int, strangerSees seen: Int) -> Answer {
        var page = Answer(kind: .page, place: "web", name: "page /events as ann", outcome: .works)
        page.privacy = .init(words: .init(all: 10, seen: seen), data: .init(all: data, seen: min(data, seen)))
        return page
    }

    @Test func `an open page may lack the buttons of its user`() {
        #expect(weights([page(data: 0, strangerSees: 0)], [page(data: 0, strangerSees: 4)]) == [.opened])
    }

    @Test(arguments: [0, 8])
    func `a page is open if a stranger newly sees its text, with any status`(data: Int) {
        #expect(
            weights([page(data: data, strangerSees: 0)], [page(data: data, strangerSees: 10)]) == [.opened])
        #expect(weights([page(data: data, strangerSees: 0)], [page(data: data, strangerSees: 1)]).isEmpty)
        #expect(weights([page(data: data, strangerSees: 9)], [page(data: data, strangerSees: 10)]).isEmpty)
    }
}
