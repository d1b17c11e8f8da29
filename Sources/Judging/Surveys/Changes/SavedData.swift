/// Records which data the scheduled jobs of a lab saved when they were run.
package struct SavedData: Codable, Sendable {
    package struct Job: Codable, Sendable {
        package let name: String
        /// A digest of the job's machine and command.
        package let id: String
        /// The job's name in its scheduler, together with its machine.
        ///
        /// Unlike ``id``, this usually stays the same when the command is edited.
        package var title: String?
        /// The name of the job's machine, or `kubernetes`.
        package var place: String?
        /// The longest time between two starts of the job, in seconds; nil if that is not known.
        package var longestPause: Double?
        /// The reason why ``longestPause`` is not known.
        package var unreadSchedule: String?
        /// The labels of the volumes and data folders whose file names the job has listed, for example with `find`.
        package var visitedParts: [String]?
        /// For each of those, the age in days of the youngest old file that the job has deleted in a trial.
        ///
        /// Nil if that was not tried.
        package var deletesAfterDays: [String: Int]?
        /// The end of the job's output, if the job has failed.
        package var failure: String?
        /// True if the scheduler never starts the job.
        package var neverRuns: Bool?
        /// True if it has failed for a host outside the sandbox.
        package var lacksNetwork: Bool?
        package var leavesCopy = false
        /// Nil if the job has failed, and in a record of version 1.8 or older.
        package var output: Output?
        /// Whether the job has read a file that the change has written, such as the job's own script.
        package var readsChangedFile = false
        /// Whether one of those files is a program, and not only a setting; nil in older records.
        package var runsChangedProgram: Bool?

        package var verb: String { neverRuns == true ? "never runs" : "fails" }

        package init(name: String, id: String) {
            self.name = name
            self.id = id
        }
    }

    /// One database, volume or data folder, and the jobs that save it.
    package struct Part: Codable, Sendable {
        package let label: String
        /// The ids of the jobs that back up this data, and of the jobs that copy those backups elsewhere.
        package var jobs: [String] = []
        /// The ids of the files that a job has saved; for a large folder, only a sample.
        ///
        /// For a database or a server, the set has just its own id.
        package var saved: Set<String> = []
        /// The ids of the files that no job has saved.
        ///
        /// For an unsaved database or server, the set has just its own id.
        package var unsaved: Set<String> = []
        /// Whether the lab can see if a job saves this database, volume or folder.
        ///
        /// The lab watches which files are read. But a database server may send its data from memory, and read no file.
        package var isWatched = true
        /// The id of the job that probably backs up this database; set only if no job was seen to save it.
        ///
        /// An incremental backup reads only a few files, so it does not look like a backup. The guess is the job that
        /// has read the most files of the database server.
        package var likelyJob: String?
        /// The ids of the ``jobs`` that read the data itself, and not just a backup of it.
        package var savers: [String]?
        /// The longest time between two backups of this data, in seconds, counting the starts of all ``savers``.
        package var longestPause: Double?
        /// Whether a backup of this data outlives its volume and its machine.
        package var isElsewhere = false
        /// The tables of a database that each dump leaves out.
        package var leftOutTables: Set<String>?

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
