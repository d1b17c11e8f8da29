/// What the journal records about the lab, the fault, the ledger and the verdict.
extension JournalEntry {
    /// What probes saw of the lab.
    package struct Observed: Codable, Sendable, Equatable {
        /// What was seen, by the name of what was checked, such as `leader`: `pi1`.
        package var seen: [String: String]
        /// How long it took until all of it was seen.
        package var seconds: Double

        /// Records what was seen.
        package init(seen: [String: String], seconds: Double) {
            self.seen = seen
            self.seconds = seconds
        }
    }

    /// A fault, as its injector describes it.
    package struct Injected: Codable, Sendable, Equatable {
        /// What it is, such as `vault operator seal`.
        package var fault: String
        /// What it hit, such as `pi2`.
        package var target: String
        /// The state of the lab at the injection, such as `from steady state`.
        package var detail: String

        /// Records an injection.
        package init(fault: String, target: String, detail: String) {
            self.fault = fault
            self.target = target
            self.detail = detail
        }
    }

    /// A fault, as someone other than its injector saw it.
    package struct Confirmed: Codable, Sendable, Equatable {
        /// What it is, as in the injection's line.
        package var fault: String
        /// What it hit.
        package var target: String
        /// From where it was seen, such as `ping from each peer`.
        package var vantage: String
        /// What was seen from there.
        package var seen: String

        /// Records a confirmation.
        package init(fault: String, target: String, vantage: String, seen: String) {
            self.fault = fault
            self.target = target
            self.vantage = vantage
            self.seen = seen
        }
    }

    /// A section that was followed to its end.
    package struct Followed: Codable, Sendable, Equatable {
        /// How many steps were run in all.
        package var steps: Int

        /// Records the end of a section.
        package init(steps: Int) { self.steps = steps }
    }

    /// What was left of a store's writes when they were read back.
    package struct ReadBack: Codable, Sendable, Equatable {
        /// The store, such as `vault`.
        package var store: String
        /// Writes that the store had acknowledged.
        package var acknowledged: Int
        /// Writes that the store had refused.
        package var refused: Int
        /// Writes that had got no answer.
        package var unknown: Int
        /// The numbers of the acknowledged writes that are gone.
        package var lost: [Int]

        /// Records what was read back.
        package init(store: String, acknowledged: Int, refused: Int, unknown: Int, lost: [Int]) {
            self.store = store
            self.acknowledged = acknowledged
            self.refused = refused
            self.unknown = unknown
            self.lost = lost
        }
    }

    /// The last lines of a log on a machine: the machine's own, or for example a container's.
    package struct Logged: Codable, Sendable, Equatable {
        /// The machine, such as `pi2`.
        package var machine: String
        /// Whose log it is, such as `container postgres`; absent for the machine's own.
        package var of: String?
        /// The lines, or why they could not be read.
        package var text: String

        /// Records what a machine has logged.
        package init(machine: String, text: String) {
            self.machine = machine
            self.text = text
        }
    }

    /// Anything else worth knowing.
    package struct Note: Codable, Sendable, Equatable {
        /// One sentence.
        package var text: String
        /// Values that belong to it, by name.
        package var fields: [String: String]

        /// Records a note.
        package init(_ text: String, fields: [String: String] = [:]) {
            self.text = text
            self.fields = fields
        }
    }

    /// A verdict in short; `verdict.json` has the details.
    package struct Judged: Codable, Sendable, Equatable {
        /// The case's result.
        package var result: Verdict.Result
        /// The reason.
        package var reason: String

        /// Records a verdict.
        package init(result: Verdict.Result, reason: String) {
            self.result = result
            self.reason = reason
        }
    }
}
