import Basics
import Evidence
import Surveys

/// Checks that each service runs which ran before, or which the change or the recovery has started or enabled.
///
/// It needs no probe. A program may end well by itself, and a change may stop a unit that it disables.
enum ServicesCheck: Check {
    /// A service that does not run, although it should.
    private struct Finding {
        let service: ServiceStatus
        let words: String
        var isFailure = true
        var isAfterBoot = false

        var sentence: String { "\(service.label) \(words)" + (service.error.map { ": \($0)" } ?? "") }
    }

    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        guard let services = record.survey?.services, services.after != nil, record.holds else {
            return CheckResult()
        }
        let all = findings(in: record)
        let declared = all.filter { $0.isFailure && !judged.declarations.matching($0.service.label).isEmpty }
        for one in declared { verdict.change?.insert(.init(.declared, one.service.label, one.words)) }
        if !record.withholdsOutput {
            for one in all where !one.isFailure { verdict.warn("\(one.sentence).") }
        }
        let objection = objection(to: failures(in: record), in: record)
        return CheckResult(
            name: judged.isChange ? "services" : nil,
            objections: objection.map { [services.lackOfLab ?? $0] } ?? [],
            success: "no service is down that ran in the base, or that the change has started",
            usedDeclarations: declared.flatMap { judged.declarations.matching($0.service.label) })
    }

    /// Whether a service is down after a change, so that its jobs and its reboot need not be tried.
    static func failsChange(_ record: CaseRecord) -> Bool {
        failures(in: record).contains { !$0.isAfterBoot }
    }

    private static func failures(in record: CaseRecord) -> [Finding] {
        let allowed = Declarations(patterns: record.rules?.mayDiffer ?? [])
        return findings(in: record).filter { $0.isFailure && allowed.matching($0.service.label).isEmpty }
    }

    private static func objection(to failures: [Finding], in record: CaseRecord) -> Objection? {
        guard let first = failures.first else { return nil }
        let shown = failures.filter { $0.isAfterBoot == first.isAfterBoot }
        let isChange = record.change != nil
        let entries = shown.map(\.service.label).asMayDifferOptions
        let retire = first.service.isContainer ? "remove the container" : "stop and disable the service"
        let next =
            isChange
            ? "Correct the change, or let it \(retire). If only the lab cannot run it, add \(entries)"
            : "Correct the section, or let it \(retire)."
        let objection = Objection.failed(
            isChange ? .check : .health, Explanation(shown.map(\.sentence), next: next),
            withoutOutput: "a service does not run")
        return first.isAfterBoot ? objection.afterBoot(in: record) : objection
    }

    /// At most one failure for each service, with those from before the reboot first.
    private static func findings(in record: CaseRecord) -> [Finding] {
        guard let survey = record.survey, let services = survey.services else { return [] }
        let before = Dictionary(services.before.map { ($0.label, $0) }) { first, _ in first }
        var all: [Finding] = []
        for (statuses, isAfterBoot) in [(services.after, false), (services.afterBoot, true)] {
            for now in statuses ?? [] {
                // After a recovery, the survey requires all that ran before. It also knows what has moved.
                if record.change == nil, services.ranBefore(now.label) { continue }
                guard var found = finding(of: now, before: before[now.label], isAfterBoot: isAfterBoot),
                    !all.contains(where: {
                        $0.service.label == now.label && ($0.isFailure || !found.isFailure)
                    }),
                    !stopsInQuietRuns(now.label, of: survey, isAfterBoot: isAfterBoot)
                else { continue }
                found.isAfterBoot = isAfterBoot
                all.append(found)
            }
        }
        return all
    }

    /// The rule for one service; `before` is nil if it is new.
    private static func finding(of now: ServiceStatus, before: ServiceStatus?, isAfterBoot: Bool) -> Finding?
    {
        let ran = before?.state == .runs
        let isNewlyEnabled = now.isEnabled && before?.isEnabled != true
        let mustRun = isNewlyEnabled || (now.isEnabled && ran)
        let isRestarted = now.wasStarted && !isAfterBoot
        // A restart policy does not say whether a container is still wanted. One that is not gets removed.
        if now.isContainer, ran, !isAfterBoot, [.stopped, .unstarted].contains(now.state) {
            return Finding(service: now, words: "was stopped, and was neither started again nor removed")
        }
        switch now.state {
        case .runs, .starting, .idle:
            return nil
        case .died:
            let isRetired = before?.isEnabled == true && !now.isEnabled && !now.wasStarted
            // One that was still starting may fail at each boot.
            let wasBroken = before?.state == .died || (before?.state == .starting && !isRestarted)
            guard !isRetired else { return nil }
            if isNewlyEnabled || !wasBroken { return Finding(service: now, words: "has died") }
            return isRestarted ? Finding(service: now, words: "has died again", isFailure: false) : nil
        case .stopped:
            return mustRun ? Finding(service: now, words: "is enabled, but no longer runs") : nil
        case .unstarted:
            let words = "is enabled, but was not started"
            return mustRun ? Finding(service: now, words: words, isFailure: ran || isAfterBoot) : nil
        case .skipped:
            // A condition may ask for hardware that only production has.
            let words = "does not start, since a condition of it is not met"
            return mustRun ? Finding(service: now, words: words, isFailure: ran) : nil
        case .ended:
            guard ran else { return nil }
            if before?.isServer == true {
                return Finding(service: now, words: "has ended, and no longer listens on its port")
            }
            // A container also ends with status 0 when Docker is restarted.
            let mayBeDueToChange = isRestarted || now.isContainer
            let words = "ran before, and has ended with status 0"
            return mayBeDueToChange ? Finding(service: now, words: words, isFailure: false) : nil
        }
    }

    private static func stopsInQuietRuns(_ label: String, of survey: SurveyRecord, isAfterBoot: Bool) -> Bool
    {
        guard let item = survey.before.items.first(where: { $0.label == label }) else { return false }
        return survey.plainRuns.churn.stops(item, afterBoot: isAfterBoot)
    }
}
