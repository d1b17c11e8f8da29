/// What the journal records about the lab, the fault, the ledger and the verdict.
extension JournalEntry {
    /// What probes saw of the lab.
    public struct Observed: Codable, Sendable, Equatable {
        /// What was seen, by the name of what was checked, such as `leader`: `pi1`.
        public var seen: [String: String]
        /// How long it took until all of it was seen.
        public var seconds: Double

        /// Records what was seen.
        public init(seen: [String: String], seconds: Double) {
            self.seen = seen
            self.seconds = seconds
        }
    }

    /// A fault, as its injector describes it.
    public struct Injected: Codable, Sendable, Equatable {
        /// What it is, such as `vault operator seal`.
        public var fault: String
        /// What it hit, such as `pi2`.
        public var target: String
        /// The state of the lab at the injection, such as `from steady state`.
        public var detail: String

        /// Records an injection.
        public init(fault: String, target: String, detail: String) {
            self.fault = fault
            self.target = target
            self.detail = detail
        }
    }

    /// A fault, as someone other than its injector saw it.
    public struct Confirmed: Codable, Sendable, Equatable {
        /// What it is, as in the injection's line.
        public var fault: String
        /// What it hit.
        public var target: String
        /// From where it was seen, such as `ping from each peer`.
        public var vantage: String
        /// What was seen from there.
        public var seen: String

        /// Records a confirmation.
        public init(fault: String, target: String, vantage: String, seen: String) {
            self.fault = fault
            self.target = target
            self.vantage = vantage
            self.seen = seen
        }
    }

    /// A section that was followed to its end.
    public struct Followed: Codable, Sendable, Equatable {
        /// How many steps were run in all, including those before a relapse.
        public var steps: Int

        /// Records the end of a section.
        public init(steps: Int) { self.steps = steps }
    }

    /// What was left of a store's writes when they were read back.
    public struct ReadBack: Codable, Sendable, Equatable {
        /// The store, such as `vault`.
        public var store: String
        /// Writes that the store had acknowledged.
        public var acknowledged: Int
        /// Writes that the store had refused.
        public var refused: Int
        /// Writes that had got no answer.
        public var unknown: Int
        /// The numbers of the acknowledged writes that are gone.
        public var lost: [Int]

        /// Records what was read back.
        public init(store: String, acknowledged: Int, refused: Int, unknown: Int, lost: [Int]) {
            self.store = store
            self.acknowledged = acknowledged
            self.refused = refused
            self.unknown = unknown
            self.lost = lost
        }
    }

    /// The last lines of a log on a machine: the machine's own, or for example a container's.
    public struct Logged: Codable, Sendable, Equatable {
        /// The machine, such as `pi2`.
        public var machine: String
        /// Whose log it is, such as `container postgres`; absent for the machine's own.
        public var of: String?
        /// The lines, or why they could not be read.
        public var text: String

        /// Records what a machine has logged.
        public init(machine: String, text: String) {
            self.machine = machine
            self.text = text
        }
    }

    /// Anything else worth knowing.
    public struct Note: Codable, Sendable, Equatable {
        /// One sentence.
        public var text: String
        /// Values that belong to it, by name.
        public var fields: [String: String]

        /// Records a note.
        public init(_ text: String, fields: [String: String] = [:]) {
            self.text = text
            self.fields = fields
        }
    }

    /// A verdict in short; `verdict.json` has the details.
    public struct Judged: Codable, Sendable, Equatable {
        /// The case's result.
        public var result: Verdict.Result
        /// The reason.
        public var reason: String

        /// Records a verdict.
        public init(result: Verdict.Result, reason: String) {
            self.result = result
            self.reason = reason
        }
    }
}
