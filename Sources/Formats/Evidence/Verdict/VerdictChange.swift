import Basics

extension Verdict {
    /// What an applied change has done: names and counts, never content.
    package struct ChangeReport: Codable, Sendable, Equatable {
        package struct Effect: Codable, Sendable, Equatable {
            /// The kinds of effect, in the order in which they are listed.
            package enum Kind: String, Codable, Sendable, CaseIterable {
                case lost
                case notSeen = "not seen"
                case declared, removed, changed, added
            }

            package let kind: Kind
            /// Such as `office: table invoices (books)`.
            package let what: String
            package let detail: String
            /// Absent if it belongs to no service, and in the verdicts of version 1.6.
            package var grouping: Grouping?

            package init(_ kind: Kind, _ what: String, _ detail: String) {
                self.kind = kind
                self.what = what
                self.detail = detail
            }

            package var sign: String {
                switch kind {
                case .lost, .declared, .removed: "-"
                case .notSeen: "?"
                case .changed: "~"
                case .added: "+"
                }
            }
        }

        /// Says how an effect is summed up with others when they do not all fit on a screen.
        package struct Grouping: Codable, Sendable, Equatable {
            /// Its service or its database, such as `club: synapse`.
            let group: String
            /// The kind of thing that was changed, such as `file`; `count` says how many.
            let noun: String
            let count: Int
            /// The table, if the effect only overwrote values in it; absent for any other effect.
            let rewrittenTable: String?
            /// How many rows that table had; absent before 1.9.0.
            let rows: Int?

            package init(group: String, noun: String, count: Int, rewrittenTable: String?, rows: Int? = nil) {
                self.rows = rows
                self.group = group
                self.noun = noun
                self.count = count
                self.rewrittenTable = rewrittenTable
            }
        }

        /// A database of the base, and how many of its tables are unchanged.
        package struct Database: Codable, Sendable, Equatable {
            let name: String
            let tables: Int
            let unchanged: Int
            /// Those of its largest tables in which no old row is lost or overwritten; absent before 1.9.0.
            let largestKept: [String]?

            package init(name: String, tables: Int, unchanged: Int, largestKept: [String]? = nil) {
                self.largestKept = largestKept
                self.name = name
                self.tables = tables
                self.unchanged = unchanged
            }
        }

        /// A changed file that could not take effect in the lab.
        package struct UnappliedFile: Codable, Sendable, Equatable {
            /// What the lab has missed, if one such file is enough to make the whole change unproven.
            package enum Miss: String, Codable, Sendable {
                /// Production's inventory is gone, or a play matches no host.
                case inventory, host
                /// It is the source of an image of which the lab has only an archive.
                case image
            }

            package let path: String
            /// Why the file had no effect; nil if it is only for people or drills, so production does not get it either.
            package let reason: String?
            package let miss: Miss?
            /// True for a file of an app that its build does not use, such as a test.
            ///
            /// Production gets that app as an image, so the file does not keep the change from passing.
            package var isBesideImage: Bool?

            package init(_ path: String, because reason: String?, miss: Miss? = nil) {
                self.path = path
                self.reason = reason
                self.miss = miss
            }

            package var hasSkippedPlay: Bool { miss == .inventory || miss == .host }
        }

        /// An image that the change has put in the place of another one.
        package struct Image: Codable, Sendable, Equatable {
            package let name: String
            /// The ids, as `docker images` shows them; the first is absent if the base had no such image.
            package let before: String?, after: String
            /// Whether it came from `apply --image`, so that nothing binds it to its source.
            package let isFromArchive: Bool

            package init(name: String, before: String?, after: String, isFromArchive: Bool) {
                self.name = name
                self.before = before
                self.after = after
                self.isFromArchive = isFromArchive
            }

            package var effect: Effect {
                let ids = [before, after].compactMap { $0?.trimmingPrefix("sha256:").prefix(12) }
                return Effect(
                    before == nil ? .added : .changed, "image \(name)", ids.joined(separator: " → "))
            }
        }

        /// The effects of the change, with the losses first.
        package var effects: [Effect] = []
        /// The entries that were given with `--may-differ`.
        package var mayDiffer: [String] = []
        package var notApplied: [UnappliedFile] = []
        /// The other changed files; absent before 2.0.0, and if the lab does not know which files it has used.
        package var applied: [String]?
        /// True if no changed file has taken any effect; otherwise absent.
        package var appliesNothing: Bool?
        /// True if only source has changed, and every image is the same; otherwise absent.
        package var changesNothing: Bool?
        /// The namespaces to which the checks were limited; absent if the change has got all checks.
        package var onlyApps: [String]?
        /// Absent if the change has replaced no image.
        package var images: [Image]?
        /// For each plan that changes DNS, the digest of those changes; absent if there is no such plan.
        package var planDigests: [String]?
        /// The drills that restore data which the change touched, each with the names of that data.
        package var restoringDrills: [String: [String]] = [:]
        /// The drills that restore only data which the change has not touched; absent if there are none.
        package var drillsOfUntouchedData: [String]?
        /// The base's drills that restore the touched data from real backups; absent if there are none.
        package var realBackupDrills: [String]?
        /// The databases of the base; absent if the lab has no tables, or if their names are withheld.
        package var databases: [Database]?
        /// The longest outage of each store, page and port that was judged, in seconds; absent if none was judged.
        package var judgedOutageSeconds: [String: Double]?
        /// Those of the verdict's notes that any change of this lab gets; absent if there are none.
        package var notesOnLab: [String]?

        package init() {}

        package func count(of kind: Effect.Kind) -> Int { effects.count { $0.kind == kind } }

        /// The effects in two columns, as many as fit on a screen; no declared loss is left out.
        package var lines: [String] { EffectList(of: self, within: EffectList.screen).text }
    }
}
