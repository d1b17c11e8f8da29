import Basics
import Evidence
import Findings
import Surveys

/// Checks that each service runs which ran before, or which the change or the recovery has started or enabled.
///
/// It needs no probe. A program may end well by itself, and a change may stop a unit that it disables.
struct ServicesCheck: Check {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let services: ServicesRecord

    init?(_ judged: JudgedCase) {
        record = judged.record
        guard let survey = record.survey, let services = survey.services, services.after != nil, record.holds
        else { return nil }
        self.survey = survey
        self.services = services
    }

    var name: String? { record.change == nil ? nil : "services" }
    let success: String? = "no service is down that ran in the base, or that the change has started"

    /// At most one harm for each service, with those from before the reboot first.
    var findings: [any CaseFinding] {
        let before = Dictionary(services.before.map { ($0.label, $0) }) { first, _ in first }
        var all: [DownService] = []
        for (statuses, isAfterBoot) in [(services.after, false), (services.afterBoot, true)] {
            // After a recovery, the survey requires all that ran before. It also knows what has moved.
            for now in statuses ?? [] where record.change != nil || !services.ranBefore(now.label) {
                guard
                    var found = DownService(
                        now, before: before[now.label], isAfterBoot: isAfterBoot, in: record),
                    !all.contains(where: {
                        $0.subject == now.label && !$0.isInBase && (!$0.isHarmless || found.isHarmless)
                    })
                else { continue }
                let item = survey.before.items.first { $0.label == now.label }
                found.isInBase =
                    item.map { survey.plainRuns.churn.stops($0, afterBoot: isAfterBoot) } ?? false
                all.append(found)
            }
        }
        return all
    }
}

/// A service that does not run, although it should.
private struct DownService: CaseFinding {
    enum Kind: String {
        case leftStopped = "was stopped, and was neither started again nor removed"
        case died = "has died"
        case diedAgain = "has died again"
        case stopped = "is enabled, but no longer runs"
        case unstarted = "is enabled, but was not started"
        case skipped = "does not start, since a condition of it is not met"
        case refused = "is enabled, but systemd cannot start it"
        case closedItsPort = "has ended, and no longer listens on its port"
        case ended = "ran before, and has ended with status 0"
    }

    private let kind: Kind
    private let now: ServiceStatus
    private let hasRun: Bool
    private let followsBoot: Bool
    private let isOfChange: Bool
    private let mayQuoteLab: Bool
    /// What only production has, if a service has died of its lack.
    private let lackOfLab: Explanation?
    var isInBase = false

    /// `before` is nil for a new service.
    init?(_ now: ServiceStatus, before: ServiceStatus?, isAfterBoot: Bool, in record: CaseRecord) {
        guard let kind = Self.kind(of: now, before: before, isAfterBoot: isAfterBoot) else { return nil }
        self.kind = kind
        self.now = now
        hasRun = before?.state == .runs
        followsBoot = isAfterBoot
        isOfChange = record.change != nil
        mayQuoteLab = !record.withholdsOutput
        lackOfLab = record.survey?.services?.lackOfLab?.explanation
    }

    private static func kind(of now: ServiceStatus, before: ServiceStatus?, isAfterBoot: Bool) -> Kind? {
        let ran = before?.state == .runs
        let isNewlyEnabled = now.isEnabled && before?.isEnabled != true
        let mustRun = isNewlyEnabled || (now.isEnabled && ran)
        let isRestarted = now.wasStarted && !isAfterBoot
        // A restart policy does not say whether a container is still wanted. One that is not gets removed.
        if now.isContainer, ran, !isAfterBoot, [.stopped, .unstarted].contains(now.state) {
            return .leftStopped
        }

        switch now.state {
        case .runs, .starting, .idle: return nil
        case .stopped: return mustRun ? .stopped : nil
        case .unstarted: return mustRun ? .unstarted : nil
        case .skipped: return mustRun ? .skipped : nil
        case .refused: return before?.state == .refused ? nil : .refused
        case .died:
            let isRetired = before?.isEnabled == true && !now.isEnabled && !now.wasStarted
            // One that was still starting may fail at each boot.
            let wasBroken = before?.state == .died || (before?.state == .starting && !isRestarted)
            if isRetired { return nil }
            return isNewlyEnabled || !wasBroken ? .died : isRestarted ? .diedAgain : nil
        case .ended:
            guard ran else { return nil }
            // A container also ends with status 0 when Docker is restarted.
            return before?.isServer == true ? .closedItsPort : isRestarted || now.isContainer ? .ended : nil
        }
    }

    var subject: String { now.label }
    var aspect: Verdict.Cause { isOfChange ? .check : .health }
    /// A condition may ask for hardware that only production has, and a program may end on purpose.
    var isCertain: Bool { lackOfLab == nil && kind != .ended && (kind != .skipped || hasRun) }
    var isAfterBoot: Bool { followsBoot && lackOfLab == nil }
    var isFinal: Bool { isOfChange && !followsBoot && (isCertain || lackOfLab != nil) }

    /// One that was dead before is no worse now, and a new one must run after the reboot.
    var isHarmless: Bool { kind == .diedAgain || (kind == .unstarted && !hasRun && !followsBoot) }

    func entries(among declared: Declarations) -> [String] { isHarmless ? [] : declared.matching(subject) }

    var detail: String? { kind.rawValue }
    var words: Explanation { "\(subject) \(kind.rawValue)\(now.error.map { ": \($0)" } ?? "")" }
    var note: String? { mayQuoteLab && !isInBase ? "\(words.sentence)." : nil }

    static func wording(of services: [Self], in judged: JudgedCase) -> Wording {
        if let lack = services[0].lackOfLab { return Wording(explanation: lack) }
        var wording = Wording(of: services)
        wording.withoutOutput = "a service does not run"
        let retire = services[0].now.isContainer ? "remove the container" : "stop and disable the service"
        if judged.isChange {
            wording.suggestion = Suggestion(
                remedy: "Correct the change, or let it \(retire).",
                condition: services[0].kind == .ended
                    ? "If it ends on purpose," : "If only the lab cannot run it,",
                entries: services.map(\.subject))
        } else {
            wording.explanation.next = "Correct the section, or let it \(retire)."
        }
        return wording
    }
}
