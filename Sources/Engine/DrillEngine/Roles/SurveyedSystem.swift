package import Basics
import Judges
package import Operator
package import Questions
package import Surveys

/// All that the engine can do with a lab besides injecting a fault: watch its services, survey it, restart it and ask it.
///
/// Every lab that a manifest describes can do all of this, and profile `lab` none of it.
package protocol SurveyedSystem: SystemUnderTest {
    /// The lab's probes; each `check` throws if its probe fails.
    ///
    /// A `check` only observes. For example, it does not ask Argo CD to refresh an application.
    var probes: [(name: String, check: @Sendable () async throws -> Void)] { get }

    /// Runs the probes once more, shortly after they have succeeded.
    func isStillHealthy() async -> Bool
    /// Returns the lab's units and containers, each with its last unplanned exit in the last `seconds`.
    ///
    /// - Parameter onlyDeaths: Whether services without such an exit may be left out, which is much faster.
    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service]
    /// Returns the services that broke in the last `seconds`, with their output.
    func brokenServices(since seconds: Double) async -> [BrokenService]
    /// A probe that cannot succeed because the machine that it needs is off; nil if there is no such probe.
    func probeWithoutMachine() async throws -> (probe: String, machine: String)?
    /// Describes the pods that a section may have waited for; `seconds` is the time since the section began.
    func pendingPods(since seconds: Double) async -> [String]
    /// Returns sentences that say why a section may have failed; `seconds` is the time since the section began.
    func likelyCauses(of failure: String, since seconds: Double) async -> [String]
    /// Explains a step's failure if the cause is something that only production has; otherwise nil.
    ///
    /// For example, the step may call a program that is not installed in the sandbox.
    func lack(shownBy step: StepRecord) async -> Explanation?

    /// Reads the running services, and also the data if `withData` is true.
    ///
    /// - Parameter earlier: An earlier survey of the same lab. The new survey reads the same items again, in the same
    ///   way.
    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey
    /// Takes a quick survey of the files only; comparing it with another survey shows which files have been touched.
    ///
    /// - Parameter first: An earlier survey of the same lab. The new survey reads the same items again, in the same
    ///   way.
    func traces(after first: LabSurvey) async -> LabSurvey
    /// Restarts the running machines, runs the steps that follow every boot, and waits until the lab is healthy.
    ///
    /// - Returns: The names of the restarted machines.
    func restart() async throws -> [String]
    /// Tests whether a service creates some of its files again, and returns the ids of the files that it has created.
    ///
    /// The test stops the service, deletes the files, and starts the service again. So it may harm the lab.
    func remadeFiles(in trial: RemakeTrial) async throws -> Set<String>
    /// Restarts some services, and returns when their managers take them for started.
    func perform(_ restart: PlainRestart) async throws
    /// Returns the most memory that each container of a pod has needed so far, in bytes, by ``Service/workload``.
    func memoryPeaks() async throws -> [String: Double]

    /// Chooses questions from a survey of the healthy lab, and returns them with the lab's answers.
    ///
    /// - Parameter behindLogins: Whether to ask only for what lies behind the manifest's `logins`.
    func chooseQuestions(by survey: LabSurvey, behindLogins: Bool) async throws -> (
        questions: Questionnaire, answers: Answers
    )
    /// Sends the given requests (questions) to the lab, and returns its answers.
    ///
    /// The answers include the errors that the lab's services have logged.
    ///
    /// - Parameter seconds: How long the lab has been healthy. Errors that were logged before that time are ignored.
    ///   With nil, all logged errors count.
    func answers(to questions: Questionnaire, healthyFor seconds: Double?) async throws -> Answers
}

extension SystemUnderTest {
    /// The same lab, if it can be surveyed; otherwise its verdicts say what was not checked.
    package var surveyed: (any SurveyedSystem)? { self as? any SurveyedSystem }
}

extension SurveyedSystem {
    package func brokenServices(since seconds: Double) async -> [BrokenService] { [] }
    package func lack(shownBy step: StepRecord) async -> Explanation? { nil }
    package func probeWithoutMachine() async throws -> (probe: String, machine: String)? { nil }
    package func pendingPods(since seconds: Double) async -> [String] { [] }
    package func likelyCauses(of failure: String, since seconds: Double) async -> [String] { [] }
    package func remadeFiles(in trial: RemakeTrial) async throws -> Set<String> { [] }
    package func perform(_ restart: PlainRestart) async throws {
        throw NotYet("this lab restarts no service")
    }
    package func memoryPeaks() async throws -> [String: Double] { [:] }
}

/// A lab has not become healthy after a boot.
package struct FailedBoot: Error, Explained, CustomStringConvertible {
    /// The probes and the units that have failed.
    let names: Set<String>
    package let explanation: Explanation
    package var description: String { explanation.sentence }
    /// Whether the lab might have become healthy with more time; false if a unit has failed.
    let isTimeout: Bool

    /// Creates the error from the failed probes in `health`, and from the failed systemd units.
    ///
    /// - Parameter units: The last error of each failed unit, by a name such as `unit nginx.service on web`.
    package init(_ health: Unhealthy, units: [String: String]) {
        names = Set(health.names + units.keys)
        let unitFailures = units.sorted(by: <).map { unit, error in "\(unit) has failed: \(error)" }
        explanation = Explanation(unitFailures) + health.explanation
        // A probe may only need more time, but waiting does not repair a failed unit.
        isTimeout = units.isEmpty
    }
}
