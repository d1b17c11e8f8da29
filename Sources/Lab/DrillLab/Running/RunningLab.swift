package import Basics
package import Boundary
package import Evidence
import Judges
public import Machines
package import Operator
package import Questions
package import Surveys

/// A restored lab, as a test sees it.
public protocol SystemUnderTest: Sendable {
    /// The sandbox in which the lab runs.
    var sandbox: Sandbox { get }
}

/// All that the engine can do with a restored lab: inject a fault, watch its services, survey it, restart it and ask it.
///
/// No method here recovers the lab: only the runbook does. ``SandboxedLab`` is the real lab, and the tests have a fake.
package protocol RunningLab: SystemUnderTest {
    /// The stores that clients write to throughout a case.
    var stores: Stores { get }
    /// The manual steps that a person can do at the machines.
    var manualSteps: ManualSteps { get }

    /// Prepares the files, tools and variables that the runbook's steps see on the operator's side.
    ///
    /// - Parameter isDrilled: Whether a drill will run its steps there. Files that are in no commit are then hidden, because
    ///   nobody else could repeat a drill that uses them.
    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot
    /// Returns the fault and the checks of a case in this lab.
    func scenario(of drillCase: DrillCase) throws -> Scenario
    /// Waits until the lab is healthy, including its redundant parts, such as a standby database.
    ///
    /// - Returns: An observation for each part that was checked.
    /// - Throws: `WaitError` or ``Unhealthy``, which lists every unhealthy part.
    func becomesHealthy(within timeout: Duration) async throws -> [String: String]
    /// Describes for a person how the lab looks from outside right now.
    func status() async -> String
    /// Records the state that a recovery must not change.
    func baseline() async throws -> Baseline
    /// Describes how the lab now differs from a baseline; nil if it does not.
    func change(since baseline: Baseline) async throws -> String?
    /// The end of each machine's log, and any other log that may explain a case that did not pass.
    func lastLogs() async -> [JournalEntry.Logged]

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
    /// Finds the files, journals and objects of Kubernetes that have these secrets.
    func places(of secrets: [String: String]) async throws -> SecretPlaces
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

    /// Chooses the questions of a round in the healthy lab, and returns them with the lab's answers.
    func choose(_ questions: Questionnaire, by survey: LabSurvey) async throws -> (
        questions: Questionnaire, answers: Answers
    )
    /// Sends the given requests (questions) to the lab, and returns its answers.
    ///
    /// The answers include the errors that the lab's services have logged since it became healthy. Without `ages`, all
    /// logged errors count.
    func answers(to questions: Questionnaire, since ages: QuestionRequest.Ages?) async throws -> Answers
}
