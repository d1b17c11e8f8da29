import ArgumentParser
import Basics
import DrillEngine
import DrillLab
import Evidence
import Foundation
import Machines
import Provisioning

/// Measures restores, cases and changes, in one run.
struct Bench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Measure how long restores, cases and changes take.",
        discussion: """
            Measures everything in one run on one host, and prints Markdown tables with the median, best and \
            worst times. Takes a few minutes.

            It measures restores until the lab is healthy, an idle sandbox, \
            and the cases of some drills, first in sequence and then in parallel. It also tries each \
            `example` under `changes` in a copy of the project. It measures the time from a save to the \
            result of `drillctl watch`, and from `drillctl apply` to its verdict.

            For a GitOps project without --drill, it measures restores, an idle sandbox, and good and bad \
            saves.

            Examples:
              $ drillctl bench --changes
              $ drillctl bench --runs 20
            """)

    @Option(help: "How many restores and saves to measure; by default 5.") var runs: Int?
    @Option(name: .customLong("drill"), help: "The drills whose cases are measured; by default the first.")
    var drills: [String] = []
    @Option(
        help: ArgumentHelp("Also measure one case of the same drill in this profile.", valueName: "profile"))
    var against: String?
    @Flag(help: "Measure only the changes.") var changes = false
    @OptionGroup var choice: ProfileChoice

    func validate() throws {
        if (runs ?? 1) < 1 { throw ValidationError("Measure at least one restore.") }
        if changes, against != nil || !drills.isEmpty {
            throw ValidationError("--changes measures no case; leave --drill and --against out.")
        }
    }

    func run() async throws {
        let environment = try choice.environment()
        if let gitOps = environment.profile.gitOps, drills.isEmpty, against == nil {
            let bench = GitOpsBench(environment: environment, gitOps: gitOps)
            let runs = runs ?? 5
            return answer(try await Interrupt.guarding("the bench") { try await bench.report(runs: runs) })
        }
        let ofChanges = ChangeBench(environment)
        if changes, ofChanges == nil {
            throw DrillError(
                "profile \(environment.profile.name) has no change to measure",
                next: "give an entry of `changes` in profile.yml an `example`")
        }
        if !changes { try await measureCases(in: environment) }
        guard let ofChanges else { return }
        let runs = runs ?? 5
        let report = try await Interrupt.guarding("the bench") { try await ofChanges.report(runs: runs) }
        answer(changes ? report : "\n" + report)
    }

    private func measureCases(in environment: DrillEnvironment) async throws {
        let named = drills.isEmpty ? environment.profile.drills.prefix(1).map(\.name) : drills
        let cases = try CaseSelection.cases(of: environment.profile, drills: named, matching: [])
            .filter { environment.skipping($0) == nil }
        guard let first = cases.first else { throw DrillError("this provider runs no case of these drills") }
        let other = try against.map { name in
            let other = try DrillEnvironment(profile: name, provider: "", say: tell)
            return (other, try other.profile.drill(named: first.drill).cases[0])
        }
        let scratch = try TemporaryFolder()
        defer { scratch.remove() }
        let runs = runs ?? 5
        let report = try await Interrupt.guarding("the bench") {
            let bench = CaseBench(
                fixture: try await environment.prepare(), cases: cases,
                store: EvidenceStore(root: scratch.url))
            guard let (theirs, one) = other else {
                return try await bench.report(restores: runs, against: nil)
            }
            return try await bench.report(restores: runs, against: (theirs.prepare(), one))
        }
        answer(report)
    }

    /// This host's cores, memory and load.
    static var hardware: String {
        let cores = ProcessInfo.processInfo.activeProcessorCount
        let memory = ProcessInfo.processInfo.physicalMemory >> 30
        let load = try? String(contentsOfFile: "/proc/loadavg", encoding: .utf8).prefix { $0 != " " }
        return "\(cores) cores, \(memory) GiB, load \(load.map(String.init) ?? "unknown")"
    }
}
