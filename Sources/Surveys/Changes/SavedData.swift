/// The data that the scheduled jobs of a lab were seen to save.
package struct SavedData: Codable, Sendable {
    package struct Job: Codable, Sendable {
        package let name: String
        /// The digest of its machine and its command.
        package let id: String
        /// Its name for its scheduler, with its machine; an edit of its command seldom changes that.
        package var title: String?
        /// Its machine, or `kubernetes`.
        package var place: String?
        /// The longest time between two of its starts, in seconds; nil if that is not known.
        package var longestPause: Double?
        /// The reason why ``longestPause`` is not known.
        package var unreadSchedule: String?
        /// The labels of the data whose folders it has gone through.
        package var visitedParts: [String]?
        /// The end of the job's output, if the job has failed.
        package var failure: String?
        /// Whether its scheduler does not start it.
        package var neverRuns: Bool?
        package var leavesCopy = false
        /// Whether it has read a file that the change has written, such as its own script.
        package var readsChangedFile = false

        package var verb: String { neverRuns == true ? "never runs" : "fails" }

        package init(name: String, id: String) {
            self.name = name
            self.id = id
        }
    }

    /// One row of the table of all data.
    package struct Part: Codable, Sendable {
        package let label: String
        /// The ids of the jobs that save it, and of those that carry their copies on.
        package var jobs: [String] = []
        /// The ids of its files, or its own id for a database or a server; a large folder has only a sample.
        package var saved: Set<String> = [], unsaved: Set<String> = []
        /// Whether a job would have been seen to save it; a server may hand out its data without reading a file.
        package var isWatched = true
        /// If no job saves it, the one that has read most of its server's files, as an incremental backup does.
        package var likelyJob: String?
        /// The ids of those jobs that read the data itself.
        package var savers: [String]?
        /// The longest time in which none of those starts, in seconds.
        package var longestPause: Double?
        /// Whether a copy leaves its machine.
        package var isElsewhere = false

        package init(label: String) { self.label = label }
    }

    package var jobs: [Job]
    package var parts: [Part]
    /// The files that the jobs have written, by their machines.
    package let copies: [String: Set<String>]
    /// The manifest's `backupEvery`, in seconds.
    package var backupEvery: Double?

    package init(jobs: [Job], parts: [Part], copies: [String: Set<String>]) {
        self.jobs = jobs
        self.parts = parts
        self.copies = copies
    }

    package func jobs(of part: Part) -> [Job] { jobs.filter { part.jobs.contains($0.id) } }
}
