package import Questions

/// What the visit has done besides asking for pages (docs/reference/changes.md).
package struct VisitRecord: Codable, Sendable {
    /// What the probes write.
    package struct ProbeWrites: Codable, Sendable {
        /// The ids of the tables that gain rows with each run of the probes in the base.
        let tables: [String]
        /// Whether a run has now written to one of them, or to a table that the base lacks.
        let hasWritten: Bool

        package init(tables: [String], hasWritten: Bool) {
            self.tables = tables
            self.hasWritten = hasWritten
        }
    }

    /// Nil if the base has no form.
    package var forms: AnswersRecord?
    /// Nil if the probes store nothing in the base.
    package var probes: ProbeWrites?
    /// The ids of the tables that have gained rows since the change; nil unless it has made a column required.
    package var grownTables: Set<String>?
    /// The answers to the sessions that were begun before the change.
    package var oldSessions: Answers?
    /// The answers to such sessions after a plain restart in the base; nil unless that was tried.
    package var sessionsAfterRestart: Answers?
    /// The base's pages once more, from a new sandbox in which clients write; nil unless they were asked again.
    package var pagesAgain: [Answers]?

    package init() {}
}
