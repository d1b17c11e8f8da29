/// A `once` setting: the author's promise that an operator who starts over skips a step.
package struct OnceRule: Sendable, Hashable {
    /// The message for the author if the step's text does not tell the reader to skip it.
    package static let lackOfWarning =
        "the step has `once`, but its text does not warn the reader; add a sentence such as \"Do not repeat this step.\""

    /// The line of the heading, paragraph or block that the rule is about.
    package let line: Int
    package let reason: String
    /// The sentence of the step's own text that warns against repeating it; nil if there is none.
    package let warning: String?
}

extension OnceRule {
    /// The `once` rule that applies to a step; nil if there is none.
    ///
    /// A step's own text is its comments, plus the text from the previous step to the end of its item. The last step under a
    /// heading also gets the text below it.
    init?(of entry: StepPlan.Entry, among entries: [StepPlan.Entry], in outline: Outline, rules: RuleBook) {
        guard let reason = entry.rule.once,
            let subject = rules.placed.on(0...entry.line, by: \.lines.lowerBound).last(where: {
                $0.rule.once == reason && $0.lines.contains(entry.line)
            })
        else { return nil }
        func end(of step: Step) -> Int {
            let item = outline.prose.on(step.line...step.line, by: \.line).first
            return max(item?.lines.upperBound ?? step.line, step.block?.lastLine ?? 0)
        }
        let start = min(subject.lines.lowerBound, entry.step.line)
        let afterPrevious =
            entries.on(0...start - 1, by: \.step.position).last.map { end(of: $0.step) + 1 } ?? 0
        let first = min(start, max(afterPrevious, outline.headings.on(0...start, by: \.line).last?.line ?? 0))
        let nextHeading = outline.headings.on(entry.line + 1...Int.max, by: \.line).first?.line ?? .max
        let isLast = entries.on(0...nextHeading - 1, by: \.step.position).last?.line == entry.line
        let lines = first...(isLast ? nextHeading - 1 : end(of: entry.step))
        let prose =
            outline.prose.on(lines, by: \.line).map(\.text)
            + outline.labels.on(lines, by: \.line).map(\.title)
        // A reader does not see an HTML comment, which may be the rule itself.
        let texts = prose.map { $0.replacing(/<!--.*?-->/, with: "") } + entry.comments.map(\.text)
        let sentences = texts.flatMap { $0.matches(of: /\S.*?(?:[.!?](?=\s)|$)/).map { String($0.output) } }
        self.init(
            line: subject.lines.lowerBound, reason: reason,
            warning: sentences.first { rules.wording.cues(in: $0).has(.once) })
    }
}
