package import Basics

/// The error that a backup job is never started by its scheduler, and so makes no backup.
package struct JobNeverRuns: Error, Explained, CustomStringConvertible {
    /// The exit status with which a command reports this error.
    package static let status = 78

    let job: String
    package let why: String

    package init(_ job: String, because why: String) {
        self.job = job
        self.why = why
    }

    package var explanation: Explanation {
        Explanation(
            ["\(job) never runs", why],
            next: "Correct the job, and check whether production has a backup from it.")
    }

    /// It is read from the job's files, and not from any output.
    package var explanationWithQuotes: Explanation { explanation }

    package var description: String { "\(job) never runs: \(why)" }
}
