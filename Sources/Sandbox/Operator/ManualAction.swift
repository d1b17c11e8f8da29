/// Something that a person does with his hands, as the human's table names it under `does`.
public enum ManualAction: String, Sendable, CaseIterable {
    /// He switches on each machine whose light is off, plugs in each loose network cable, and power-cycles each machine
    /// whose light is on but whose screen stands still.
    case bringBack = "bring-back"
    /// He power-cycles each machine whose disk light stays on.
    case powerCycle = "power-cycle"
    /// He replaces each machine whose light is off with a new one, whose disk holds only the lab's image and his key,
    /// and notes the host key that its screen shows.
    case replace
    /// He takes the disk out of the off-site box and plugs it into his laptop.
    case fetchDisk = "fetch-disk"
    /// He takes that disk back into its box, and tells the box the host keys that he has noted.
    case takeDiskBack = "take-disk-back"
    /// He tells the off-site box the host keys that he has noted.
    case tellBox = "tell-box"

    /// Whether it changes a machine, rather than the off-site box.
    public var isAtTheMachines: Bool {
        switch self {
        case .bringBack, .powerCycle, .replace: true
        case .fetchDisk, .takeDiskBack, .tellBox: false
        }
    }
}

/// What the human saw and did on a manual action, for the journal.
public struct ManualActionReport: Sendable, Equatable {
    /// What he saw, such as `pi1 off; pi2 on; pi3 on`.
    public var saw: String
    /// What he did about it, such as `switched on pi1`.
    public var did: String

    /// Makes a report; see the properties.
    public init(saw: String, did: String) {
        self.saw = saw
        self.did = did
    }

    /// Adds something else that he saw and did.
    public mutating func add(saw: String, did: String) {
        self.saw += "; " + saw
        self.did = self.did == "nothing" ? did : self.did + "; " + did
    }
}

/// Runs the human's manual actions; only a lab has one, because manual actions need machines.
public typealias ManualActionRunner = @Sendable (ManualAction) async throws -> ManualActionReport
