import Basics
import DrillLab
import Evidence
import Judges

extension CaseContext {
    /// Returns the statuses of some services for the record, each dead one with its own last error.
    ///
    /// - Parameters:
    ///   - moment: From when errors count, in seconds since the start of the case.
    ///   - dying: The services that keep crashing. They count as dead, even if they run just now.
    func statuses(of services: [Service], dying: [Service] = [], since moment: Double, _ record: CaseRecord)
        async -> [ServiceStatus]
    {
        let dead = (services.filter { $0.status?.state == .died && $0.death != nil } + dying).map(\.name)
        let mayQuote = !dead.isEmpty && !record.withholdsOutput
        let broken = mayQuote ? await brokenServices(since: moment, ignoring: []) : []
        return services.compactMap { service in
            guard var status = service.status else { return nil }
            status.error = status.error?.asQuote
            guard dead.contains(service.name) else { return status }
            status.state = .died
            status.error = broken.first { $0.name == service.name }.flatMap {
                LastError.of($0.output)?.asQuote
            }
            return status
        }
    }

    /// Records which services run after a reboot that began at `moment`.
    ///
    /// A service that the boot has started for the first time must run for 30 s, as it must after a change.
    func recordServices(afterBootAt moment: Double, in record: inout CaseRecord) async throws {
        guard let earlier = record.survey?.services?.after else {
            return
        }
        let known = Set(earlier.map(\.label))
        let unstarted = Set(earlier.filter { $0.state == .unstarted }.map(\.label))
        let ignored = record.crashes.restless
        let mustHideLabOutput = record.withholdsOutput
        let watch = CrashWatch(
            services: {
                // What the scheduled jobs have started since then is no service.
                try await system.services(since: moment, in: evidence.journal).filter { service in
                    known.contains(service.status?.label ?? "") && !ignored.contains(service.name)
                }
            },
            isNew: { unstarted.contains($0.status?.label ?? "") },
            say: { line in say(mustHideLabOutput ? "watching what the boot has started" : line) })
        let outcome = try await watch.run()
        let booted = await statuses(
            of: outcome.last, dying: outcome.dying + outcome.down, since: moment, record)
        record.survey?.add(servicesAfterBoot: booted)
    }
}
