import Evidence
import Machines

/// What is kept of a game day, so that it can be resumed after a crash.
///
/// That is little, because its verdicts are in the evidence, where each run names its game day.
package struct GameDayState: Sendable, Codable, Equatable {
    /// The form of the file.
    static let currentSchema = "drill-gameday/1"

    /// The form of the file, `drill-gameday/1`.
    var schema = GameDayState.currentSchema
    /// Its name: the moment at which it began.
    var id: String
    /// When it began.
    var started: Timestamp
    /// The commit and the digests that its verdicts depend on.
    package var binding: GameDayBinding
    /// When it was finished, its report included; nil until then.
    var finished: Timestamp?
    /// The process that holds it, or held it until it was stopped.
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
