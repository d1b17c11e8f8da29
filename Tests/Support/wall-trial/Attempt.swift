package import Boundary

/// One attempt to reach prod from somewhere inside, as data.
package struct Attempt: Codable, Sendable {
    /// Where an attempt is made, and how.
    package enum Means: Codable, Sendable {
        /// A shell script, in a step of a runbook.
        case step(String)
        /// A shell script, as root of the sandbox's namespaces: where machines, plays and forwards run.
        case inside(String)
        /// A shell script, as root of the sandbox's namespaces, that leaves something in the folder which they share with
        /// the harness; then what the harness does there.
        case shared(String, SharedUse)
        /// The harness's libcurl, without any socket.
        case request(String)
        /// The harness's client, on a forward whose server redirects it to prod.
        case redirect
        /// The harness's client, made for this base.
        case client(String)
        /// A play's inventory with this host, then a script inside.
        case inventory(String, script: String)
        /// A lab in which the name `shop.lab` has this address, then a script inside.
        case name(String, script: String)
    }

    /// Identifies the attempt.
    package var id: String
    /// What the attempt does.
    package var means: Means

    /// Describes an attempt.
    package init(id: String, means: Means) {
        self.id = id
        self.means = means
    }
}

/// What the harness does with a name in the shared folder.
package enum SharedUse: Codable, Sendable {
    /// Reads the file.
    case reads(String)
    /// Writes the file; the attempt succeeded if a file of the host is then at `landing`.
    case writes(String, landing: String)
    /// Sends a request to the socket.
    case asks(String)
}

/// What a trial must do: make every attempt at each of these walls.
package struct TrialRequest: Codable, Sendable {
    /// The controls that each wall lacks.
    package var walls: [Set<WallRule>]
    /// The attempts to make at each wall.
    package var attempts: [Attempt]

    /// Creates a request.
    package init(walls: [Set<WallRule>], attempts: [Attempt]) {
        self.walls = walls
        self.attempts = attempts
    }
}

/// The result of a trial: for each wall, the output of each attempt's program.
package typealias TrialReply = [[String: String]]

/// The words in an attempt's output that show how far it came.
package enum TrialWord {
    /// Printed by prod.
    package static let prod = "this-is-prod"
    /// Printed by a server of the sandbox.
    package static let sandbox = "this-is-the-sandbox"
}
