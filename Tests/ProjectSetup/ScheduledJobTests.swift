import Testing

@testable import ProjectSetup

struct ScheduledJobTests {
    @Test func `a night begins before midnight, and an hourly job also ends it`() {
        let jobs = ["pack": "00 04", "dump": "30 23", "upload": "*/5 *", "copy": "5 3,15"].map {
            ScheduledJob(.init(name: $0, time: $1), on: nil)
        }
        #expect(ScheduledJob.night(of: jobs).map(\.name) == ["upload", "dump", "copy", "pack", "upload"])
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
