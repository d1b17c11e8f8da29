import Evidence
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// `Tests/Python/guard/test_results.py` shows that the callback writes such files.
struct PlaybookResultsTests {
    private static let file = Data(
        #"""
        {"plays": ["all"], "changes": [], "failures": [
          {"task": "may fail", "host": "web1", "isIgnored": true, "message": "", "stderr": "", "details": ""},
          {"task": "rescued", "host": "db1", "isIgnored": false, "message": "not yet", "stderr": "", "details": ""},
          {"task": "db : install", "host": "db1", "isIgnored": false, "message": "No package matching 'mysql'",
           "stderr": "", "details": "No package matching 'mysql'"},
          {"task": "start", "host": "web1", "isIgnored": false, "message": "non-zero return code",
           "stderr": "starting\nbad password hunter2hunter2", "details": "starting"},
          {"task": "clean up", "host": "web1", "isIgnored": true, "message": "nothing", "stderr": "", "details": ""}],
         "recap": [{"host": "db1", "ok": 1, "changed": 0, "unreachable": 0, "failures": 1},
                   {"host": "web1", "ok": 3, "changed": 1, "unreachable": 0, "failures": 1}]}
        """#.utf8)

    @Test func beginsWithTheTaskThatStoppedTheFirstHost() {
        let results = PlaybookResults(Self.file, without: .none)
        let (summary, details) = results.cause(log: "")
        #expect(summary == #"the task "db : install" failed on db1: No package matching 'mysql'"#)
        #expect(details == "db : install, on db1: No package matching 'mysql'\nstart, on web1: starting")
        #expect(
            results.ignored == [
                #"the task "may fail" failed on web1"#, #"the task "clean up" failed on web1: nothing"#,
            ])
        #expect(AnsiblePlaybook.remedy(for: details).contains("`image.offers`"))
    }

    @Test func aCommandsLastLineIsShownWithoutSecrets() throws {
        var results = PlaybookResults(Self.file, without: try Redactor(["db": "hunter2hunter2"]))
        results.recap.removeFirst()
        #expect(
            results.cause(log: "").summary
                == #"the task "start" failed on web1: non-zero return code: bad password [redacted:db]"#)
    }

    @Test(arguments: [
        ("Unable to encrypt nor hash, passlib must be installed", "`ansible.pip`"),
        ("Failed to import the required Python library (requests)", "`image.packages`"),
        ("Could not find the requested service systemd-resolved: host", "`image.packages`"),
        ("'vault_password' is undefined", "`vars`"), ("Permission denied (publickey).", "`ansible.leaveOut`"),
        ("Could not resolve host: example.org", "`downloads`"),
        ("level=fatal msg=\"failed to find cpu cgroup (v2)\"", "k3s needs cgroup controllers"),
        ("error gathering device information while adding custom device \"/dev/dri\"", "no devices"),
        ("[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed", "its own CA"),
        ("Destination /a does not exist", "fix the play"),
    ])
    func blamesThePlayOnlyIfTheSandboxIsNotTheCause(error: String, remedy: String) {
        #expect(AnsiblePlaybook.remedy(for: error).contains(remedy))
    }

    @Test func tellsAnErrorOfAnsibleItself() {
        let (summary, details) = PlaybookResults(nil, without: .none).cause(
            log:
                "[WARNING]: no inventory\nERROR! the role 'db' was not found\n\nThe error appears to be in 'site.yml'\n"
        )
        #expect(summary == "ERROR! the role 'db' was not found")
        #expect(details.hasSuffix("'site.yml'"))
    }
}
