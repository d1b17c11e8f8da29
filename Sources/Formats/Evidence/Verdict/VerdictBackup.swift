extension Verdict {
    /// A real backup that a case was given; nothing of its content is here.
    package struct Backup: Codable, Sendable, Equatable {
        /// Its name in the manifest.
        package var name: String
        /// Its path below the operator's folder of backups.
        package var file: String
        /// How long before the case it was last written.
        package var ageSeconds: Double
        /// Its size.
        package var bytes: Int
        /// SHA-256 of its content, or of the names and sizes of a folder's files, in lower-case hexadecimal.
        package var sha256: String
        /// How many rows or files each database, table and folder had after the restore; only a case's first backup has it.
        package var counts: [String: Int]?

        package init(name: String, file: String, ageSeconds: Double, bytes: Int, sha256: String) {
            self.name = name
            self.file = file
            self.ageSeconds = ageSeconds
            self.bytes = bytes
            self.sha256 = sha256
        }
    }
}
