import DrillKit
import Foundation
import Synchronization

/// The one `make drill` that serves all selected tests, so that they leave one run of evidence.
///
/// Swift Testing asks only the selected tests for their arguments, and does so before any test begins.
final class RunInVM: Sendable {
    private struct Selection {
        var cases: [DrillCase] = []
        var gates: [String] = []

        /// The value of FILTER.
        var filter: String { "\\b(\(Set(cases.map(\.drill) + gates).sorted().joined(separator: "|")))/" }

        func hasTest(for result: CaseResult) -> Bool {
            gates.contains(result.drill) || cases.contains(where: result.belongs)
        }
    }

    /// It begins when the first test waits for it.
    static let shared = Task.detached { await RunInVM(of: selection.withLock { $0 }) }
    private static let selection = Mutex(Selection())

    let results: [CaseResult]
    private let problem: Mutex<String?>

    static func select(_ cases: [DrillCase]) { selection.withLock { $0.cases += cases } }
    static func select(gate: String) { selection.withLock { $0.gates.append(gate) } }

    private init(of selection: Selection) async {
        var results: [CaseResult] = []
        var problem: String?
        do {
            let ending = try await MakeDrill.run(filter: selection.filter)
            results = try ending.evidence.map(CaseResult.all) ?? []
            let isExplained = results.contains { $0.outcome == .notPassed && selection.hasTest(for: $0) }
            if results.isEmpty || !(ending.hasSucceeded || isExplained) { problem = ending.lastError }
        } catch {
            problem = "the VM has given no verdicts: \(error)"
        }
        self.results = results
        self.problem = Mutex(problem)
    }

    /// What has failed the run although no case has; only the first caller gets it, so that it is reported once.
    func takeProblem() -> String? { problem.withLock { $0.take() } }

    /// Why a selected case may have no result; nil if each must have one.
    var reasonForMissingCases: String? {
        if results.isEmpty { return "nothing was drilled; the case that has failed says why" }
        return ProcessInfo.processInfo.environment["CASES", default: ""].isEmpty
            ? nil : "CASES does not name it"
    }
}
