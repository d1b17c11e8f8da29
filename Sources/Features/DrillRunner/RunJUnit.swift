import Evidence
import Foundation

extension JUnitSuite {
    /// A run, with one test for each case; an unproven case is an error.
    ///
    /// - Parameter missing: The cases that should have a verdict and have none.
    init(_ list: VerdictList, of profile: String, missing: [(drill: String, name: String)]) {
        self.init(profile)
        for verdict in list.verdicts {
            add(
                verdict.case, of: "\(profile).\(verdict.drill)",
                verdict.result == .passed ? nil : verdict.result == .failed ? .failure : .error,
                reasons: [verdict.reason] + Self.diagnosis(of: verdict),
                seconds: verdict.finished?.date.timeIntervalSince(verdict.started.date))
        }
        for one in list.skipped {
            add(
                one.case, of: "\(profile).\(one.drill)", .skipped,
                reasons: [one.reason ?? "run it with: \(one.command)"])
        }
        for (drill, name) in missing { add(name, of: "\(profile).\(drill)", .error, reasons: ["no verdict"]) }
    }

    private static func diagnosis(of verdict: Verdict) -> [String] {
        guard let found = Diagnosis(verdict) else { return [] }
        return ["\(verdict.result.rawValue): \(found.headline)"] + found.details + found.differences
            + ["next: \(found.next)"]
    }

    func write(into run: URL) throws {
        try Data(text.utf8).write(to: run.appending(path: "junit.xml"), options: .atomic)
    }
}
