/// One thing that is wrong with a DNS record.
struct RecordProblem: Hashable, Sendable {
    /// What is wrong, without any value of the plan.
    let words: String
    /// The part of the value that is to blame, which may be sensitive.
    let culprit: String?

    init(_ words: String, _ culprit: String? = nil) {
        self.words = words
        self.culprit = culprit
    }
}
