import Testing

@testable import JobWatching
@testable import ProjectSetup

struct ScheduledJobTests {
    @Test func `a night begins before midnight, and an hourly job also ends it`() {
        let jobs = ["pack": "00 04", "dump": "30 23", "upload": "*/5 *", "copy": "5 3,15"].map {
            ScheduledJob(.init(name: $0, time: $1), on: nil)
        }
        #expect(ScheduledJob.night(of: jobs).map(\.name) == ["upload", "dump", "copy", "pack", "upload"])
    }

    @Test func `a private argument is in neither the name of a job nor its draft`() {
        let job = ScheduledJob(
            .init(name: "/etc/cron.d/a: dump Hunter2", time: "0 4", command: "dump Hunter2"), on: "db")
        let hidden = job.withoutArgument { $0 == "Hunter2" }
        #expect(hidden.name == "dump" && hidden.yaml.contains("TODO") && !hidden.yaml.contains("Hunter2"))
        #expect(job.withoutArgument { _ in false }.yaml == job.yaml)
    }

    private func jobs(_ schedules: [String], on machine: String? = "box") async throws -> [ScheduledJob] {
        try await ScheduledJob.withTimetables(
            schedules.map { ScheduledJob(.init(name: "a", time: "", schedule: $0), on: machine) })
    }

    @Test(arguments: [
        (["@daily"], 24), (["@hourly"], 1), (["0 8-18 * * *"], 14), (["0 4 * * mon-fri"], 72),
        (["@monthly"], 744), (["0 0 1 4 *"], 8760), (["0 4 1-31 * 1"], 24), (["0 4 */2 * 1"], 504),
        (["0 4 * * 0", "0 4 * * 1-6"], 24), (["0 4 * * *", "0 16 * * *"], 12),
    ])
    func `the longest pause is that of all schedules together`(schedules: [String], hours: Int)
        async throws
    {
        #expect(ScheduledJob.longestPause(of: try await jobs(schedules)) == Double(hours) * 3600)
    }

    @Test(arguments: [("0 4 */2 * 1", 48), ("0 8-18 ? * *", 14), ("@every 24h", 24), ("TZ=UTC @weekly", 168)])
    func `a CronJob's schedule is read as Kubernetes reads it`(schedule: String, hours: Int) async throws {
        let found = try await jobs([schedule], on: nil)
        try found[0].checkSchedule()
        #expect(ScheduledJob.longestPause(of: found) == Double(hours) * 3600)
    }

    @Test(arguments: [("0 4 * * mon-sun", "no day"), ("0 22-2 * * *", "no time of day")])
    func `a range that runs backwards never fires`(schedule: String, words: String) async throws {
        let job = try await jobs([schedule])[0]
        let error = #expect(throws: (any Error).self) { try job.checkSchedule() }
        #expect(error.map { "\($0)" }?.contains("\(words) matches `\(schedule)`; a range") == true)
    }

    @Test func `a date that does not exist and a schedule that cannot be read are named`() async throws {
        let found = try await jobs(["0 4 30 2 *", "0 4 29 2 *", "@every 1h"])
        #expect(found.map { (try? $0.checkSchedule()) != nil } == [false, true, true])
        #expect(found[2].unreadSchedule?.contains("`@every 1h`") == true)
        #expect(ScheduledJob.longestPause(of: found) == nil)
    }

    @Test(arguments: [
        ("systemctl start --wait backup@postgres.service", "backup@postgres"),
        ("runuser -l root -s /bin/sh -c 'export A=b;/usr/bin/rsnapshot daily'", "rsnapshot daily"),
        ("PASSWORD=hidden mysqldump -phidden shop", "mysqldump"),
    ])
    func `a job is named without its options and variables`(script: String, name: String) {
        #expect(ScheduledJob(LabCommand(script)).name == name)
    }
}
