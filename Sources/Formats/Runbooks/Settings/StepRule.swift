import StrictYAML

/// What the author says about a part of the runbook, in the manifest's `steps` or in a comment above that part.
struct StepRule: Sendable, Hashable {
    enum Run: String, Sendable, CaseIterable {
        case always, never
    }

    /// The kinds of things that a rule can be about.
    enum Subject: String, Sendable, CaseIterable {
        case heading, block, command, prose
    }

    /// A rule of the manifest, which finds its subject by a piece of its text.
    struct Anchored: Sendable, Hashable {
        let subject: Subject
        let text: String
        /// The heading under which to search.
        let under: String?
        /// Which of several matches is meant, counted from 1.
        let nth: Int?
        let rule: StepRule
        let origin: Origin
    }

    static let keys = ["run", "cases", "on", "manual", "watch", "accept", "once"]
    /// The kinds of findings that `accept` may name, since the check can be wrong; the others have their own settings.
    private static let acceptable: [RunbookFinding.Kind] = [
        .missingProgram, .unknownHost, .unsetVariable, .needsPerson, .endless, .background, .syntax, .prompt,
        .login,
    ]

    var run: Run?
    /// The cases that play this part; nil for all.
    var cases: [String]?
    /// Where this part is typed: a machine, `user@machine` or `operator`.
    var on: String?
    var manual: ManualStep?
    var watch: Duration?
    /// The kinds of findings that are only notes here.
    var accept: Set<RunbookFinding.Kind> = []
    /// Why an operator who starts over does not repeat this part.
    var once: String?

    /// Whether the author has said if this part is played, so that nothing has to be guessed from its words.
    var decides: Bool { run != nil || cases != nil || manual != nil }

    /// The weight of a doubt about playing this part; with `on`, a person may still follow the section.
    func weight(ofDoubt usual: RunbookFinding.Weight) -> RunbookFinding.Weight {
        on == nil ? usual : .undrillable
    }

    /// This rule, overridden by the keys that a rule about a smaller part sets.
    func overridden(by inner: StepRule) -> StepRule {
        StepRule(
            run: inner.run ?? run, cases: inner.cases ?? cases, on: inner.on ?? on,
            manual: inner.manual ?? manual, watch: inner.watch ?? watch, accept: accept.union(inner.accept),
            once: inner.once ?? once)
    }

    /// The rule in a fixed spelling, for a section's digest.
    var canonical: String {
        [
            run.map { "run \($0.rawValue)" }, cases.map { "cases \($0.sorted().map(\.delimited).joined())" },
            on.map { "on \($0)" }, manual?.canonical, watch.map { "watch \($0.components.seconds)" },
            accept.isEmpty ? nil : "accept \(accept.map(\.rawValue).sorted().joined(separator: " "))",
            once.map { "once \($0.delimited)" },
        ].compactMap(\.self).joined(separator: "; ")
    }
}

extension StepRule {
    init(_ fields: YAMLMapping) throws(YAMLError) {
        run = try fields["run"]?.choice("value", of: Run.self)
        cases = try fields["cases"]?.oneOrMany().map { node throws(YAMLError) in try node.string() }
        on = try fields["on"].map(HostAlias.destination)
        manual = try fields["manual"].map(ManualStep.init)
        watch = try fields["watch"].map(Self.watch)
        once = try fields["once"]?.reason()
        for node in fields["accept"]?.oneOrMany() ?? [] {
            let name = try node.choice("finding", among: Self.acceptable.map(\.rawValue))
            accept.formUnion(Self.acceptable.filter { $0.rawValue == name })
        }
        if cases?.isEmpty == true { throw fields.node.error("`cases` is empty; set `run: never` instead") }
        if run == .never, self != StepRule(run: .never) {
            throw fields.node.error("`run: never` cannot be combined with other keys; remove them")
        }
    }

    static func watch(_ node: YAMLNode) throws(YAMLError) -> Duration {
        let time = try node.duration()
        guard time >= .seconds(1), time.components.attoseconds == 0 else {
            throw node.error("expected whole seconds, at least 1s")
        }
        return time
    }
}

extension StepRule.Anchored {
    init(_ node: YAMLNode) throws(YAMLError) {
        let subjects = StepRule.Subject.allCases.map(\.rawValue)
        let fields = try node.mapping(keys: subjects + ["under", "nth"] + StepRule.keys)
        let anchor = try fields.exactlyOne(of: subjects)
        subject = StepRule.Subject(rawValue: anchor.key) ?? .block
        text = try anchor.value.string().whitespaceNormalised
        under = try fields["under"]?.string().whitespaceNormalised
        nth = try fields["nth"]?.int(in: 1...Int.max)
        rule = try StepRule(fields)
        origin = Origin(node)
        guard !text.isEmpty else { throw anchor.value.error("quote a piece of the runbook's text") }
        guard rule != StepRule() else {
            throw node.error("say what to do with it, using one of \(StepRule.keys.joined(separator: ", "))")
        }
        if subject == .command, rule.on != nil || rule.manual != nil || rule.watch != nil || rule.once != nil
        {
            throw node.error(
                "a `command` takes only `run`, `cases` or `accept`; name its `block` for the rest")
        }
    }
}

extension String {
    /// The text prefixed with its length, such as `3:abc`, so that different lists never join to the same string.
    var delimited: String { "\(utf8.count):\(self)" }
}
