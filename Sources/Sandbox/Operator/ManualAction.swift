/// Something that a person does by hand, as the human's table names it under `does`.
package enum ManualAction: String, Sendable, CaseIterable {
    /// Switches on each machine whose light is off, plugs in each loose network cable, and power-cycles each machine that is
    /// on but hangs.
    case bringBack = "bring-back"
    /// Power-cycles each machine whose disk light stays on.
    case powerCycle = "power-cycle"
    /// Replaces each machine whose light is off with a new one, whose disk holds only the lab's image and the operator's
    /// key, and notes the host key that its screen shows.
    case replace
    /// Version 1 of `human.yml` has this action and the next two, so a file with them must open. No lab can do them.
    case fetchDisk = "fetch-disk"
    case takeDiskBack = "take-disk-back"
    case tellBox = "tell-box"
}

/// What the human saw and did on a manual action, for the journal.
package struct ManualActionReport: Sendable, Equatable {
    /// What the human saw, such as `pi1 off; pi2 on; pi3 on`.
    package var saw: String
    /// What the human did about it, such as `switched on pi1`.
    package var did: String

    /// Makes a report; see the properties.
    package init(saw: String, did: String) {
        self.saw = saw
        self.did = did
    }

    /// Adds something else that the human saw and did.
    package mutating func add(saw: String, did: String) {
        self.saw += "; " + saw
        self.did = self.did == "nothing" ? did : self.did + "; " + did
    }
}

/// Runs the human's manual actions; only a lab has one, because manual actions need machines.
package typealias ManualActionRunner =
    @Sendable (ManualAction) async throws -> ManualActionReport
