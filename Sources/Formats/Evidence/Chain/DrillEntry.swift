/// The statement's extension field `recoveryDrill`: the case's place in the trail, and what in-toto has no field for.
package struct DrillEntry: Codable, Sendable, Equatable {
    /// The schema that this code writes, and the only one that it reads.
    static let currentSchema = "drill-entry/1"

    /// The form of this field, `drill-entry/1`.
    var schema: String
    /// The entry's place in the chain.
    var link: ChainLink
    /// The case's folder, below the evidence folder.
    package var folder: String
    /// What the case was: a drill of the runbook, a control, or a recovery by hand; null when that is not known.
    @ExplicitNull package var shelf: EvidenceShelf?
    /// The lab's profile.
    package var profile: String
    /// The drill's suite.
    package var drill: String
    /// The case within it.
    package var `case`: String
    /// The title of the runbook's section; null until it is known.
    @ExplicitNull var section: String?
    /// The verdict, which can also be `unproven`; test-result has no such value.
    var verdict: Verdict.Result
    /// The reason for the verdict.
    var reason: String
    /// Whether the checkout differed from its commit.
    package var dirty: Bool
    /// When the case began.
    var started: Timestamp
    /// When it ended; null in the first entry of a case.
    @ExplicitNull var finished: Timestamp?
    /// The subjects whose digest is not known.
    var unknown: [String]
    /// The digests of the case's files at its end; empty in the first entry of a case.
    var files: [Statement.Resource]

    init(
        _ verdict: Verdict, shelf: EvidenceShelf?, link: ChainLink, folder: String, unknown: [String],
        files: [Statement.Resource]
    ) {
        schema = DrillEntry.currentSchema
        self.link = link
        self.folder = folder
        profile = verdict.sandbox.profile
        drill = verdict.drill
        self.case = verdict.case
        self.verdict = verdict.result
        reason = verdict.reason
        dirty = verdict.dirty
        started = verdict.started
        self.unknown = unknown
        self.files = files
        self.shelf = shelf
        section = verdict.section?.title
        finished = verdict.finished
    }
}
