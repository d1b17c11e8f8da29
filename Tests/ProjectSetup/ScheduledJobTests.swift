import Testing

@testable import ProjectSetup

struct ScheduledJobTests {
    @Test func `a night begins before midnight`() {
        let lines = ["00 04 upload", "30 23 dump", "*/5 * copy", "5 3,15 pack"]
        #expect(
            lines.compactMap(ScheduledJob.timed).sorted { $0.minute < $1.minute }.map(\.text) == [
                "copy", "dump", "pack", "upload",
            ])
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
