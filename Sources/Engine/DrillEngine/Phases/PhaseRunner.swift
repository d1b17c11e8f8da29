package import DrillLab
package import Judges

/// Runs phases, and owns the record that they share.
package actor PhaseRunner {
    nonisolated let lab: CaseContext
    package private(set) var record: CaseRecord

    package init(in lab: CaseContext, beginningWith record: CaseRecord) {
        self.lab = lab
        self.record = record
    }

    /// Runs phases in their order, on the shared record.
    ///
    /// - Parameter system: Replaces `lab.system` for these phases, because a changed project may have other probes.
    package func run(_ phases: [any Phase], on system: (any RunningLab)? = nil) async throws {
        var lab = lab
        lab.system = system ?? lab.system
        try await update { [lab] record in try await lab.run(phases, filling: &record) }
    }

    /// Lets `body` edit the record, and keeps the edits even if `body` throws.
    func update(_ body: @Sendable (inout CaseRecord) async throws -> Void) async rethrows {
        var filled = record
        defer { record = filled }
        try await body(&filled)
    }
}
