import Evidence
import Runbooks

/// One message of `drillctl watch`; the code that creates it must already have removed all secrets.
package struct WatchEvent: Sendable {
    enum Outcome: Sendable {
        /// The lab is up, and saves count from now on.
        case ready(profile: String)
        case restored(RestoreResult)
        /// The probes pass; the value has the names of the steps that were applied, and how long they took.
        case healthy((steps: String, took: Duration)?)
        /// Applying failed; the values are the names of the steps, and the reason.
        case notApplied(String, String)
        /// The probes did not hold within the grace period.
        case unhealthy(String)
        /// The probes did not hold within the profile's settling time either.
        case stillUnhealthy(String)
        /// The probes hold again, after the lab was reported as unhealthy.
        case recovered
        /// The manifest or the runbook has mistakes, each with its file and line.
        case invalid([String])
        /// A case of an edited section has its verdict; one that did not pass has a reason and evidence to look at.
        case drilled(Verdict.Result, reason: String, evidence: String)
        /// The logs of the part that the previous event reported as broken.
        case logs(String)
        case note(String)

        /// The mistakes that kept a file from being read.
        static func invalid(of error: any Error) -> Outcome {
            .invalid((error as? RunbookError)?.problems.map { "\($0)" } ?? ["\(error)"])
        }
    }

    /// What the event is about: the saved files, or a case.
    let subject: String
    let outcome: Outcome
    /// The time since the save.
    package let elapsed: Duration
    /// Further lines to show below the event's line.
    var remarks: [String] = []

    package var isHealthy: Bool { if case .healthy = outcome { true } else { false } }

    /// Whether it is the first answer to a save.
    package var isResult: Bool {
        switch outcome {
        case .healthy, .unhealthy, .notApplied, .invalid: true
        default: false
        }
    }

    private static let logLines = 12
    private static let longestLine = 400

    init(_ subject: String, _ outcome: Outcome, since time: ContinuousClock.Instant = .now) {
        self.subject = subject
        self.outcome = outcome
        elapsed = time.duration(to: .now)
    }

    init(_ files: Set<String>, _ outcome: Outcome, since time: ContinuousClock.Instant) {
        let names = files.sorted()
        let more = names.count > 3 ? " and \(names.count - 2) more" : ""
        self.init(names.prefix(more.isEmpty ? 3 : 2).joined(separator: ", ") + more, outcome, since: time)
    }

    /// The event's line (nil for logs), and the indented lines below it.
    package var text: (line: String?, details: [String]) {
        func clean(_ line: some StringProtocol) -> String {
            let line = String(line).withoutControls
            return line.count > Self.longestLine ? line.prefix(Self.longestLine - 1) + "…" : line
        }
        let (words, details) = words
        // Of an error with several lines, the first goes on the event's line and the others go below it.
        let lines = words.map { "\(subject): \($0)".split(whereSeparator: \.isNewline) } ?? []
        let below = lines.dropFirst() + (details + remarks).flatMap { $0.split(whereSeparator: \.isNewline) }
        return (lines.first.map(clean), below.suffix(Self.logLines).map { "    " + clean($0) })
    }

    private var words: (String?, [String]) {
        let time = elapsed.asTime
        switch outcome {
        case .ready(let profile):
            return ("up with profile \(profile), healthy in \(time)", [])
        case .restored(let reply):
            return ("restored as \(reply.id) in \(time); \(reply.consequence)", [])
        case .healthy(let applied):
            return ("healthy in \(time)\(applied.map { " (\($0.steps): \($0.took.asTime))" } ?? "")", [])
        case .notApplied(let steps, let why):
            return ("NOT APPLIED after \(time) (\(steps)): \(why)", [])
        case .unhealthy(let why):
            return ("UNHEALTHY after \(time): \(why)", [])
        case .stillUnhealthy(let why):
            return ("STILL UNHEALTHY after \(time): \(why)", [])
        case .recovered:
            return ("healthy again after \(time)", [])
        case .invalid(let mistakes):
            let more =
                mistakes.count > Self.logLines ? ", the first \(Self.logLines) of \(mistakes.count)" : ""
            return mistakes.count == 1
                ? ("INVALID: \(mistakes[0])", []) : ("INVALID\(more):", Array(mistakes.prefix(Self.logLines)))
        case .drilled(.passed, _, _):
            return ("passed in \(time)", [])
        case .drilled(let result, let reason, let evidence):
            return ("\(result.rawValue.uppercased()) after \(time): \(reason)", ["evidence: \(evidence)"])
        case .logs(let text):
            return (nil, [text])
        case .note(let words):
            return (words, [])
        }
    }
}
