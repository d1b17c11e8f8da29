import Foundation
import HostDoctor
import Testing

@Suite struct AppArmorTests {
    @Test func `names the profiles that are enforced by path`() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: folder) }
        #expect(HostCheck.appArmor(in: folder.path) == nil)

        let profiles = [
            ["name": "/usr/sbin/mysqld", "attach": "/usr/sbin/mysqld", "mode": "enforce"],
            ["name": "rsyslogd", "attach": "<unknown>", "mode": "enforce"],
            ["name": "docker-default", "attach": "docker-default", "mode": "enforce"],
            ["name": "/usr/sbin/sssd", "attach": "/usr/sbin/sssd", "mode": "complain"],
        ]
        for (number, files) in profiles.enumerated() {
            let profile = folder.appending(path: "\(number)")
            try FileManager.default.createDirectory(at: profile, withIntermediateDirectories: true)
            for (name, text) in files { try Data("\(text)\n".utf8).write(to: profile.appending(path: name)) }
        }
        #expect(HostCheck.appArmor(in: folder.path)?.seen.hasSuffix(": /usr/sbin/mysqld, rsyslogd") == true)

        try FileManager.default.removeItem(at: folder.appending(path: "0/mode"))
        #expect(HostCheck.appArmor(in: folder.path)?.seen.contains("cannot be read") == true)
    }
}
