import DrillKit
import DrillTesting
import Evidence
import Foundation
import Runbooks
import Testing

/// One case of a drill, which is run with something changed on purpose.
struct Control: CustomTestStringConvertible, Sendable {
    let experiment: Experiment
    /// The case's name.
    let name: String

    var testDescription: String { "\(experiment.name): \(name)" }

    /// Runs the drill's own course on this case, with its plan or its fault changed.
    ///
    /// Clients write before the fault for as long as in the drill, or for `history`. Where some loss is allowed, that
    /// must be longer, or a greater loss would not show.
    ///
    /// With `nothing`, the section is emptied. No step can then report a loss, nor can a fault strike again halfway, so
    /// the case drops both. With `dueToPass`, the lab has the drill's own time to settle. Otherwise it has less, since
    /// it is not expected to be whole again.
    func verdict(
        _ label: String, history: Duration? = nil, nothing: Bool = false, dueToPass: Bool = false,
        adjust: (inout DrillPlan) -> Void = { _ in },
        fault change: (any Fault) -> any Fault = { $0 }
    ) async throws -> Verdict {
        var one = try experiment.one(matching: name)
        let fault = change(one.fault)
        if nothing { (one.history, one.relapse, one.report) = (.zero, nil, nil) }
        one.history = history ?? one.history
        return try await rehearse(experiment.name, case: one.name, control: label) { plan in
            if nothing { plan.section = plan.section.emptied }
            let timeout: Duration = .seconds(nothing && staysBroken ? 30 : 120)
            if !dueToPass { plan.settling = timeout }
            adjust(&plan)
        } _: { [one] drill in
            try await drill.steadyState(of: one)
            try await drill.inject(fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }

    /// Whether the fault leaves a machine off or a node sealed.
    ///
    /// Neither changes by itself, so there is no need to wait for the lab as long as a drill does.
    private var staysBroken: Bool {
        let drills: [Experiment] = [.vaultSeal, .nodeKill, .nodeLoss, .powerCut, .totalLoss]
        return drills.contains { $0.name == experiment.name }
    }

    /// Follows the section without one of its steps.
    func verdict(
        without removal: Removal, history: Duration? = nil, dueToPass: Bool = false
    ) async throws -> Verdict {
        try await verdict("without line \(removal.step.line)", history: history, dueToPass: dueToPass) {
            plan in
            plan.section = plan.section.removing(step: removal.step)
        }
    }

    /// Expects the section to fail without one of its steps, or to pass if the step is listed in `mayGo`.
    func fails(
        without removal: Removal, butFor mayGo: [String: String], history: Duration? = nil,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        let mayGo = removal.isAmong(mayGo)
        let verdict = try await verdict(without: removal, history: history, dueToPass: mayGo)
        if mayGo {
            #expect(verdict.result == .passed, "\(verdict.reason)", sourceLocation: sourceLocation)
        } else {
            expectFailure(verdict, after: removal, sourceLocation)
        }
    }

    /// Expects this case to fail without the step whose item contains some words.
    @discardableResult
    func fails(
        without words: String, sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> Verdict {
        let removal = try removal(of: words)
        let verdict = try await verdict(without: removal)
        expectFailure(verdict, after: removal, sourceLocation)
        return verdict
    }

    /// Expects this case to fail for a reason that contains some words, if the section is edited.
    func fails(
        _ label: String, after edits: [Edit], history: Duration? = nil, because words: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        let verdict = try await verdict(label, history: history) { plan in
            for edit in edits { plan.section = plan.section.editing(edit) }
        }
        #expect(verdict.result == .failed, sourceLocation: sourceLocation)
        #expect(verdict.reason.contains(words), "\(verdict.reason)", sourceLocation: sourceLocation)
    }

    /// Expects a failure that the missing step explains: no earlier step failed, and it was not only a late recovery.
    private func expectFailure(_ verdict: Verdict, after removal: Removal, _ sourceLocation: SourceLocation) {
        #expect(verdict.result == .failed, "\(verdict.reason)", sourceLocation: sourceLocation)
        #expect(
            !verdict.reason.contains("the budget is"), "\(verdict.reason)", sourceLocation: sourceLocation)
        guard let line = verdict.failedLine else { return }
        #expect(line > removal.step.line, "\(verdict.reason)", sourceLocation: sourceLocation)
    }

    /// The first step whose item contains some words.
    func removal(of words: String) throws -> Removal {
        try #require(removals.first { $0.step.item.contains(words) })
    }

    /// Every step of the section; none if the runbook cannot be read, which ``ControlWords`` reports.
    var removals: [Removal] {
        let plan = try? Workshop().plan(drill: experiment.name, case: name)
        return (plan?.section.steps ?? []).map(Removal.init)
    }

    /// The steps to remove in turn: all of them, or those that STEP names.
    ///
    /// If there are none, the test is skipped. If that happens to all tests, `make controls` says that no step has
    /// these words.
    var inTurn: [Removal] { removals.filter(\.isWanted) }
}

extension Verdict {
    /// The runbook's line at which the section failed; nil if it was followed to its end.
    var failedLine: Int? { reason.firstMatch(of: #/^[^:]*\.md:([0-9]+): /#).flatMap { Int($0.1) } }
}

/// One step of a section, to be left out.
struct Removal: CustomTestStringConvertible, Sendable {
    let step: Step

    var testDescription: String { "without line \(step.line): \(step.item.prefix(60))" }

    /// Whether the step's item contains the words of STEP, or some of them if `|` separates them; without STEP, each one
    /// is wanted.
    var isWanted: Bool {
        let words = ProcessInfo.processInfo.environment["STEP"] ?? ""
        return words.isEmpty || words.split(separator: "|").contains { step.item.contains($0) }
    }

    /// Whether the step's item contains one of the phrases; each phrase has the reason why its step may go.
    func isAmong(_ reasons: [String: String]) -> Bool {
        reasons.keys.contains { step.item.contains($0) }
    }
}
