import DrillManifest
import Evidence
import Surveys
import Testing

@testable import Judges

/// Judges the jobs of recorded cases again, with other times and declarations.
struct JobsCheckTests {
    private static let day = 86_400.0

    private func replay(_ name: String, _ edit: (inout CaseRecord) throws -> Void = { _ in }) async throws
        -> Verdict
    {
        var record = try await ReplayTests.record(name)
        try edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test(arguments: [
        ("apply-reminders", "office: job remind"),
        ("apply-yearly-backup", "office: schedule of job backup-books"),
    ])
    func `the advised entry declares what is meant`(name: String, entry: String) async throws {
        #expect(try await replay(name).advice?.first?.hasSuffix("add --may-differ '\(entry)'") == true)
        let declared = try await replay(name) { $0.rules?.mayDiffer = [entry] }
        #expect(
            declared.result == .passed && declared.change?.count(of: .declared) == 1, "\(declared.reason)")
    }

    @Test func `a job that fails in the base too is not blamed on the change`() async throws {
        let found = try await replay("apply-reminders") { record in
            let saved = record.change?.savedAfter
            record.change?.savedBefore = saved
        }
        #expect(found.result == .passed && found.notes?.joined().contains("also without the change") == true)
    }

    @Test(arguments: [(7.0, Verdict.Result.failed), (365, .passed)])
    func `a backup may become as rare as the manifest allows`(days: Double, result: Verdict.Result)
        async throws
    {
        let found = try await replay("apply-yearly-backup") {
            $0.change?.savedAfter?.backupEvery = days * Self.day
        }
        #expect(found.result == result && found.lists("is rarer") == (result == .passed))
    }

    @Test func `a job may go on deleting old files as in the base, but no younger ones`() async throws {
        func verdict(inBase days: Int) async throws -> Verdict {
            try await replay("apply-old-files") { record in
                record.change?.savedBefore?.editJobs({ $0.deletesAfterDays = ["office: /srv/books": days] })
            }
        }
        #expect(try await verdict(inBase: 31).result == .passed)
        #expect(try await verdict(inBase: 61).result == .failed)
    }

    @Test func `a new job that could not be tried on old files is unproven`() async throws {
        let found = try await replay("apply-old-files") {
            $0.change?.savedAfter?.editJobs({ $0.deletesAfterDays = nil })
        }
        #expect(found.result == .unproven && found.reason.contains("could not be tried on old files"))
    }

    @Test func `a copy must go on leaving its machine`() async throws {
        func verdict(isElsewhereAfter: Bool) async throws -> Verdict {
            try await replay("apply-new-column") { record in
                record.change?.savedBefore?.editParts({ $0.isElsewhere = true })
                record.change?.savedAfter?.editParts({ $0.isElsewhere = isElsewhereAfter })
            }
        }
        #expect(try await verdict(isElsewhereAfter: true).result == .passed)
        let local = try await verdict(isElsewhereAfter: false)
        #expect(local.result == .failed && local.reason.contains("no longer leaves its machine"))
    }

    @Test func `a job may run less often if another one saves its data in between`() async throws {
        let found = try await replay("apply-yearly-backup") { record in
            record.change?.savedAfter?.editParts({ $0.longestPause = Self.day })
        }
        #expect(found.result == .passed && found.lists("is rarer"))
    }

    @Test func `a new schedule that cannot be read proves nothing`() async throws {
        let found = try await replay("apply-yearly-backup") { record in
            record.change?.savedAfter?.editParts({ $0.longestPause = nil })
            record.change?.savedAfter?.editJobs({ job in
                job.longestPause = nil
                job.unreadSchedule = "its schedule is `@every 9000h`"
            })
        }
        #expect(found.result == .unproven && found.reason.contains("@every 9000h"))
    }

    @Test func `a loss is blamed on its job, also if the reboot then fails`() async throws {
        let found = try await replay("apply-night-cleaner")
        #expect(found.cause == .survey && found.checks?.first { $0.name == "reboot" }?.holds == true)
        let unbooted = try await replay("apply-night-cleaner") { record in
            record.survey?.readings.removeLast()
            record.answers = nil
            record.rebooted = nil
            record.ending = .failed(.restart, "the app does not start")
        }
        #expect(unbooted.reason.hasPrefix("after the job `crontab of root: tidy` on office, data is lost"))
    }

    @Test func `a recovery must not make a backup rare either`() async throws {
        let found = try await replay("other-password") { record in
            record.survey?.savedBefore?.editJobs({ $0.longestPause = Self.day })
            record.survey?.savedAfter?.editJobs({ $0.longestPause = 7 * Self.day })
        }
        #expect(found.result == .failed && found.reason.hasPrefix("a backup runs too seldom"))
    }

    @Test func `a recovery must not break a job that is no backup either`() async throws {
        func verdict(declaring entries: [String]) async throws -> Verdict {
            try await replay("other-password") { record in
                var job = SavedData.Job(name: "remind", id: "1")
                job.place = "app"
                record.survey?.savedBefore?.jobs.append(job)
                job.failure = "wrong password"
                record.survey?.savedAfter?.jobs.append(job)
                record.rules?.mayDiffer += entries
            }
        }
        #expect(try await verdict(declaring: []).reason.hasPrefix("a job no longer works; app: job remind"))
        #expect(try await verdict(declaring: ["app: job remind"]).result == .passed)
    }
}

extension Verdict {
    fileprivate func lists(_ words: String) -> Bool {
        change?.effects.contains { $0.detail.contains(words) } == true
    }
}

extension SavedData {
    fileprivate mutating func editJobs(_ edit: (inout Job) -> Void) {
        for index in jobs.indices { edit(&jobs[index]) }
    }

    fileprivate mutating func editParts(_ edit: (inout Part) -> Void) {
        for index in parts.indices { edit(&parts[index]) }
    }
}
