extension Verdict {
    /// The comparison of the lab before the fault with the lab after the recovery: names and counts, never content.
    package struct Survey: Codable, Sendable, Equatable {
        /// What became of one server, database or folder that the fault or the section has hit.
        package struct Hit: Codable, Sendable, Equatable {
            package enum State: String, Codable, Sendable, CaseIterable {
                case different
                case notSeen = "not seen"
                case declared, back
            }

            package let what: String
            package let state: State
            /// The proof that it was restored, or else the first finding about it.
            package let detail: String

            package init(what: String, state: State, detail: String) {
                self.what = what
                self.state = state
                self.detail = detail
            }
        }

        /// How many things of each kind were compared, keyed by a noun such as `table` or `row`.
        package let compared: [String: Int]
        /// What is not as it was, one sentence each.
        package let differences: [String]
        /// The differences that the case's `mayDiffer` allows.
        package let declared: [String]
        /// What was compared only in part or not at all, because it also changes in a healthy lab.
        package let changesByItself: [String]
        /// What is so large that only its count or size was compared.
        package let onlyCounted: [String]
        /// What could not be read, with the reason.
        package let notRead: [String]
        /// How long the surveys before the fault and after the recovery took together.
        package let seconds: Double
        /// Everything that the fault or the section hit, the most serious first; nil if that was not determined.
        package private(set) var hit: [Hit]?
        /// What was hit but could not be shown to be either restored or different, one sentence each.
        package private(set) var notSeen: [String]?
        /// The quiet runs behind ``changesByItself``, each as a digest of what it saw plus what was done in it.
        package var quietRuns: [String]?
        /// The databases, volumes and data folders that the fault destroyed, named as in ``DataTable``.
        package var destroyed: [String]?
        /// The destroyed data of which the fault left some files, or of which the case's `mayDiffer` excuses some.
        package var partlyDestroyed: [String]?

        /// True if data is among the ``differences``; otherwise absent.
        package var hasLostData: Bool?
        /// How many facts of the verdict's reason repeat ``differences`` or ``notSeen``.
        package var factsInReason: Int?
        /// The labels of the items in ``declared``.
        package var declaredItems: [String]?
        /// How many jobs each crontab, timer and CronJob has, by its label: before a drill's fault, or after a change.
        package var scheduledJobs: [String: Int]?

        /// Keeps the first hundred entries of each list.
        package init(
            compared: [String: Int], differences: [String], declared: [String], changesByItself: [String],
            onlyCounted: [String], notRead: [String], seconds: Double
        ) {
            let cut = Self.cut
            self.compared = compared
            self.differences = cut(differences)
            self.declared = cut(declared)
            self.changesByItself = cut(changesByItself)
            self.onlyCounted = cut(onlyCounted)
            self.notRead = cut(notRead)
            self.seconds = (seconds * 100).rounded() / 100
        }

        package mutating func account(for hit: [Hit], notSeen: [String]) {
            self.hit = hit
            self.notSeen = Self.cut(notSeen)
        }

        private static func cut(_ list: [String]) -> [String] {
            list.prefix(100) + (list.count > 100 ? ["and \(list.count - 100) more"] : [])
        }

        /// How many of the hit items differ as `mayDiffer` allows, such as `1 of 6`; nil if no difference is declared.
        package var declaredShare: String? {
            guard !declared.isEmpty else { return nil }
            return hit.map { "\($0.count { $0.state == .declared }) of \($0.count)" } ?? "\(declared.count)"
        }

        /// What was compared, such as `3500 rows, 12 units, 1 database`.
        package var scope: String {
            compared.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map { noun, count in
                let endsInY = noun.hasSuffix("y") && !noun.hasSuffix("ey")
                return "\(count) " + (count == 1 ? noun : endsInY ? noun.dropLast() + "ies" : noun + "s")
            }.joined(separator: ", ")
        }
    }
}
