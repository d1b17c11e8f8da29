package import Basics

/// The error for a backup job that its scheduler never starts, so that production gets no backup from this job.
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

    package var description: String { "\(job) never runs: \(why)" }
}
