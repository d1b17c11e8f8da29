import Evidence
import Machines

/// What is kept of a game day, so that it can be resumed after a crash.
///
/// That is little, because its verdicts are in the evidence, where each run names its game day.
package struct GameDayState: Sendable, Codable, Equatable {
    static let currentSchema = "drill-gameday/1"

    /// The format of the state file: `drill-gameday/1`.
    var schema = GameDayState.currentSchema
    /// Its name: the moment at which it began.
    var id: String
    var started: Timestamp
    /// The commit and the digests that its verdicts depend on.
    package var binding: GameDayBinding
    /// When it was finished, its report included; nil until then.
    var finished: Timestamp?
    /// The process that runs the game day, or ran it until it was stopped.
    var running: ProcessIdentity?
    /// Drills that ended with an error although all their cases have verdicts; nil if there are none.
    package var problems: [String]?

    private enum CodingKeys: String, CodingKey {
        case schema, id, started, binding, finished, running
        case problems = "troubles"
    }

    /// A game day that begins now.
    init(binding: GameDayBinding, started: Timestamp = .now) {
        self.started = started
        self.binding = binding
        id = started.compact + "Z"
    }
}
