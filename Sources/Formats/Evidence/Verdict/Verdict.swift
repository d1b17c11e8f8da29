package import Basics
package import Foundation

/// The outcome of one case of a drill: the content of `verdict.json`.
///
/// A new verdict is unproven until the drill proves something else. Unknown values are written as `null`, never left
/// out and never as zero. `notes`, `mutation`, `lostWrites`, `providerLimits`, `wallLowered` and a substitution's
/// `standIn` are left out if there is nothing to report, and so are `warnings`, `unreadStores`, `longestGapSeconds` and
/// `probeFailedSeconds`; `kind` and `base` are left out of a drill's verdict.
package struct Verdict: Codable, Sendable, Equatable {
    /// The schema that this code writes, and the only one that it reads.
    package static let currentSchema = "drill-verdict/1"
    /// The reason of a case without a verdict: its file cannot tell whether it still runs or was cut off.
    package static let noVerdictYet = "no verdict yet: the case still runs, or its run was cut off"
    /// The beginning of the reason if a case was cut off while it ran.
    package static let wasCutOff = "the run was cut off"
    /// The ``mutation`` of the control that the gate may ask for.
    package static let emptySection = "empty section"

    /// Whether the run was cut off, so that the verdict says nothing about the runbook.
    package var isCutOff: Bool {
        // Verdicts of 1.3.0 and older have no cause.
        finished == nil || cause.map { $0 == .cutOff } ?? reason.hasPrefix(Self.wasCutOff)
    }

    /// The result of a case; only `passed` counts.
    package enum Result: String, Codable, Sendable, CaseIterable {
        /// The fault took effect, the section was followed, the lab is whole again within its budget, and no loss
        /// exceeds what is allowed.
        case passed
        /// A step failed, the lab did not become whole, writes are lost, or machines that are not emulated exceeded the
        /// budget.
        case failed
        /// Neither: the fault never took effect, the lab was not healthy to begin with, the run was cut off, or
        /// emulated machines exceeded the budget.
        case unproven
    }

    /// The form of this file, `drill-verdict/1`.
    package var schema: String
    /// What was judged, if not a drill; such a verdict has ``checks`` in place of a section and a fault.
    package var kind: Kind?
    /// The checks of a fidelity gate or an applied change, in order; in a drill, the checks after the recovery.
    package var checks: [Check]?
    /// The file of production's facts with which `Parity` has compared the lab; absent if it has compared none.
    package var productionFacts: String?
    /// The commit whose lab a change was applied to.
    package var base: String?
    /// The drill that has restored the lab before the change was applied; absent if none has, and before 1.7.0.
    package var afterDrill: String?
    /// The drill's suite, such as `VaultSeal`.
    package var drill: String
    /// The case within it, such as `operator seal on the active node`.
    package var `case`: String
    /// The section of the runbook that was followed; null until it is known.
    @ExplicitNull package var section: Section?
    /// SHA-256 of the columns that people edit in the drill's row of RECOVERY_MAP.md; null when it was not read.
    @ExplicitNull package var mapRowSHA256: String?
    /// SHA-256 of the drill's own sources, or of a manifest's case with its probes and stores; null when not read.
    @ExplicitNull package var drillSHA256: String?
    /// The result.
    package var result: Result
    /// The reason, in one sentence that names the line of the runbook if one is to blame.
    package var reason: String
    /// The parts that the reason was made from; absent in a pass, and before 1.6.0.
    @Indirect package private(set) var explanation: Explanation?
    /// The category of ``reason``, for programs; absent in a pass.
    package var cause: Cause?
    /// What a reader should know besides, one sentence each, such as what a loss means at prod's backup schedule.
    package var notes: [String]?
    /// The notes that say what to do, the most important first.
    package var advice: [String]?
    /// What production would not achieve although this drill does, one sentence each.
    package var warnings: [String]?
    /// The labels of what the section of a drill has added to the lab.
    package var left: [String]?
    /// How the drill was altered on purpose, such as `step 3 removed`; absent in a drill of the runbook as written.
    ///
    /// A verdict with a mutation enters the chain as a control, whatever its run's shelf, so it never counts for the gate
    /// or the map.
    package var mutation: String?
    /// The bad-night variant; absent in a plain case.
    @Indirect package var badNight: BadNight?
    /// The fault that was injected; null until then.
    @ExplicitNull package var fault: Fault?
    /// The steps that were run, in order.
    package var steps: [Step]
    /// Seconds from the injection until everything was whole, a person's declared minutes included; null if never.
    @ExplicitNull package var recoverySeconds: Double?
    /// How many seconds the drill itself delayed the recovery after the fault was confirmed; absent if it did not.
    ///
    /// Neither ``recoverySeconds`` nor ``outageSeconds`` contains that time.
    package var waitedSeconds: Double?
    /// The recovery time that RECOVERY_MAP.md allows, in seconds; null if the map was not read.
    @ExplicitNull package var budgetSeconds: Double?
    /// The clients' writes.
    @Indirect package var ledger: Ledger
    /// For each store, the seconds from the injection to the first acknowledged write after the last failed one.
    ///
    /// A write failed if it was refused or got no answer. 0 when none failed; null when the store did not come back, or
    /// nothing was written after the injection. A store that is not here was not written to.
    package var outageSeconds: [String: Double?]
    /// For each store that acknowledged a write after the fault, the longest time between two acknowledgements.
    package var longestGapSeconds: [String: Double]?
    /// For each probe that was seen to fail after the fault, for about how many seconds it did.
    package var probeFailedSeconds: [String: Double]?
    /// The same without ``waitedSeconds``; absent if the drill did not wait.
    package var probeOutageSeconds: [String: Double]?
    /// The stores that could not be read back while others could; ``ledger`` does not count their losses.
    package var unreadStores: [String]?
    /// The real backups that the section was given; absent if it was given none.
    package var backups: [Backup]?
    /// How the lab after the recovery compares with the lab before the fault; absent if it was not surveyed twice.
    @Indirect package var survey: Survey?
    /// What an applied change has done; absent in other verdicts.
    @Indirect package var change: ChangeReport?
    /// What was tried of the apps; absent if the lab was not asked, and before 2.0.0.
    @Indirect package var visit: Visit?
    /// True if the lab has no store, so that no loss was measured; absent otherwise.
    package var hasNoStore: Bool?
    /// What the drill ran in.
    @Indirect package var sandbox: Sandbox
    /// When the case began.
    package var started: Timestamp
    /// When it ended; null while it runs, and forever if it was cut off.
    @ExplicitNull package var finished: Timestamp?
    /// The commit of the checkout, `unknown` outside one.
    package var commit: String
    /// Whether the checkout differed from that commit.
    package var dirty: Bool

    /// The verdict with which every case begins: unproven, cut off, and nothing known.
    package init(drill: String, case: String, started: Timestamp = .now) {
        schema = Verdict.currentSchema
        self.drill = drill
        self.case = `case`
        result = .unproven
        reason = Verdict.noVerdictYet
        steps = []
        ledger = Ledger()
        outageSeconds = [:]
        sandbox = Sandbox()
        self.started = started
        commit = "unknown"
        dirty = true
    }
}

extension Verdict {
    /// Sets the reason, and keeps its parts.
    package mutating func explain(_ explanation: Explanation) {
        self.explanation = explanation
        reason = explanation.sentence
    }

    /// Appends a sentence to ``notes``.
    package mutating func note(_ sentence: String) { notes = (notes ?? []) + [sentence] }

    /// Whether clients have written to the lab; of the fidelity gates, only one that changes the lab has them.
    package var hasClients: Bool { kind != .gate || (change != nil && ledger.lost != nil) }

    /// Reads a `verdict.json`.
    ///
    /// - Throws: `EvidenceError` when it is missing, or is not what this code writes.
    package init(contentsOf file: URL) throws(EvidenceError) {
        struct SchemaOnly: Decodable {
            var schema: String
        }
        do {
            let data = try Data(contentsOf: file)
            let schema = try EvidenceJSON.decoder.decode(SchemaOnly.self, from: data).schema
            guard schema == Verdict.currentSchema else {
                throw EvidenceError(
                    .unreadable, "\(file.path) has the schema '\(schema)', not '\(Verdict.currentSchema)'")
            }
            self = try EvidenceJSON.decoder.decode(Verdict.self, from: data)
        } catch let error as EvidenceError {
            throw error
        } catch let error as DecodingError {
            throw EvidenceError(.unreadable, "\(file.path) cannot be read: \(DecodingProblem.text(error))")
        } catch {
            let isThere = FileManager.default.fileExists(atPath: file.path)
            let problem = isThere ? "cannot be read: \(error.localizedDescription)" : "is missing"
            throw EvidenceError(.unreadable, "\(file.path) \(problem)")
        }
    }
}
