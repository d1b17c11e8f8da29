import DrillManifest
import Foundation
import Machines
import Surveys

/// What has changed in a lab while clients wrote and a backup ran, without a fault and without a section.
struct Control: Codable, Sendable {
    static let thisProcess = UUID()

    /// The backup that it took, in words.
    let backup: String
    /// Whether the machines were restarted.
    let restarts: Bool
    let seconds: Double
    let churn: Churn
    /// What has gone wrong, so that more may change by itself than it shows.
    var doubt: String?
    private(set) var made = Date()
    private(set) var process = thisProcess

    /// Runs one in a new sandbox.
    ///
    /// Its first seconds count as a short control of their own, and so do those after a boot. That is often enough.
    static func run(
        _ need: ControlNeed, named backup: String, of profile: any SurveyedProfile,
        say: @escaping @Sendable (String) -> Void, restoring restore: () async throws -> Sandbox
    ) async throws -> [Control] {
        var controls: [Control] = []
        do {
            try await restore().closing { sandbox in
                guard let system = try profile.system(in: sandbox) as? any SurveyedSystem else {
                    throw NotYet("the lab cannot be surveyed")
                }
                try await Inspection(profile: profile, system: system).proveIsolation { _ in }
                let (scenario, began) = (try need.one.map(system.scenario), ContinuousClock.now)
                func write(turn: Int, until seconds: Double) async throws {
                    try await LedgerClients.write(to: system, turn: turn) {
                        // A probe may write too, as one that logs in does.
                        _ = try await scenario?.steady()
                        try await scenario?.backup?.take()
                        try await Task.sleep(until: began + .seconds(seconds))
                    }
                }
                func add(_ churn: Churn, restarts: Bool, doubt: String? = nil) {
                    let seconds = (.now - began).seconds
                    controls.append(
                        Control(
                            backup: backup, restarts: restarts, seconds: seconds, churn: churn, doubt: doubt))
                }
                try await scenario?.arrange?()
                say("control: reading the lab before and after clients write")
                let first = try await system.settledSurvey()
                try await write(turn: 0, until: 0)
                let running = try await system.settledSurvey(after: first)
                let short = Churn(from: first, to: running)
                add(short, restarts: false)
                guard !need.isMet(short) else { return }
                guard need.restarts else {
                    say("control: clients write for as long as in the case")
                    try await write(turn: 1, until: need.seconds)
                    return add(
                        Churn(from: first, to: try await system.settledSurvey(after: first)), restarts: false)
                }
                say("control: restarting the machines, then reading the lab again")
                _ = try await system.restart()
                for (turn, seconds) in [(1, 0), (2, need.seconds)] {
                    try await write(turn: turn, until: seconds)
                    let churn = try await churn(of: system, from: first, running: running)
                    let late = churn.boot.late.joined(separator: ", ")
                    add(
                        churn, restarts: true,
                        doubt: late.isEmpty
                            ? nil : "even without a fault, these are missing 2 min after a boot: \(late)")
                    guard late.isEmpty, (.now - began).seconds < need.seconds, !need.isMet(churn) else {
                        return
                    }
                    say("control: clients write for as long as in the case")
                }
            }
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            controls.append(
                Control(
                    backup: backup, restarts: need.restarts, seconds: 0, churn: Churn(), doubt: "\(error)"))
        }
        return controls
    }

    /// Surveys a lab that has booted.
    ///
    /// At first every service is waited for, and then only those that should start.
    private static func churn(of system: any SurveyedSystem, from first: LabSurvey, running: LabSurvey)
        async throws -> Churn
    {
        var churn = Churn()
        for seconds in [30, 90] {
            let (booted, _) = try await system.survey(
                untilLike: first, within: .seconds(seconds) * system.sandbox.provider.slowdown,
                readsTwice: false
            ) { SurveyComparison(from: first, to: $0, churn: churn) }
            churn = Churn(from: first, running: running, booted: booted)
            if churn.boot.late.isEmpty { break }
        }
        return churn
    }
}
