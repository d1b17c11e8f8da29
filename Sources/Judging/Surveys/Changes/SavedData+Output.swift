import Basics

extension SavedData {
    /// What is left of a job after its end, which shows why a copy is missing.
    package struct Output: Codable, Sendable {
        private static let mostPaths = 50

        /// Some of the files that may be backups, as `MACHINE:PATH`.
        private let copies: [String]
        /// Some of the folders in which it has added or deleted something, in the same form.
        private let changedFolders: [String]
        /// The paths at which a CronJob mounts an `emptyDir`; nil for the job of a machine.
        private let emptyDirs: [String]?
        /// Whether it has also left a copy that is on no machine, as in a bucket.
        private let sendsCopies: Bool

        package init(copies: [String], changedFolders: [String], emptyDirs: [String]?, sendsCopies: Bool) {
            self.copies = Array(copies.sorted().prefix(Self.mostPaths))
            // Kubernetes changes many folders for each pod.
            let folders = changedFolders.filter { !$0.contains("/kubelet/") }
            self.changedFolders = Array(folders.sorted().prefix(Self.mostPaths))
            self.emptyDirs = emptyDirs
            self.sendsCopies = sendsCopies
        }

        /// Why a job that has left copies earlier leaves none, in words that follow its name.
        package func reasonForNoCopy(unlike earlier: Output) -> String {
            if changedFolders.contains(where: { folder in earlier.copies.contains { $0.hasPrefix(folder) } })
            {
                return "deletes each copy again"
            }
            guard let emptyDirs else { return "leaves no copy" }
            if let new = emptyDirs.first(where: { earlier.emptyDirs?.contains($0) != true }) {
                return "leaves its copy in the emptyDir at \(new), which ends with its pod"
            }
            return
                "leaves no copy outside its \(emptyDirs.isEmpty ? "container" : "pod"), which ends with the job"
        }

        /// How many of an earlier run's copies are left, if there are fewer, and no other one has taken their place.
        package func copiesLeft(of earlier: Output) -> (now: Int, before: Int)? {
            let isComplete = earlier.copies.count < Self.mostPaths && !sendsCopies
            return isComplete && names.isStrictSubset(of: earlier.names)
                ? (names.count, earlier.names.count) : nil
        }

        /// Without their dates.
        private var names: Set<String> { Set(copies.map { $0.fileName.replacing(/\d+/, with: "0") }) }
    }
}
