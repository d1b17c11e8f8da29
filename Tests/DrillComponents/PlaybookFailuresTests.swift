import Testing

@testable import DrillComponents

struct PlaybookFailuresTests {
    private static let log = """
        PLAY [all] *********

        TASK [may fail] *********
        fatal: [web1]: FAILED! => {"changed": true, "msg": "non-zero return code", "stderr": ""}
        ...ignoring

        TASK [rescued] *********
        fatal: [db1]: FAILED! => {"msg": "not yet"}

        TASK [db : install] *********
        ok: [web1]
        failed: [db1] (item=mysql) => {"item": "mysql", "msg": "No package matching 'mysql' is available"}

        TASK [start] *********
        fatal: [web1]: FAILED! => {"msg": "non-zero return code", "stderr": "starting\\nno database"}

        TASK [clean up] *********
        fatal: [web1]: FAILED! => {"msg": "nothing to clean"}
        ...ignoring

        PLAY RECAP *********
        db1   : ok=1    changed=0    unreachable=0    failed=1    skipped=0    rescued=1    ignored=0
        web1  : ok=3    changed=1    unreachable=0    failed=1    skipped=0    rescued=0    ignored=2
        """

    @Test func beginsWithTheTaskThatStoppedTheFirstHost() {
        let failures = PlaybookFailures(in: Self.log)
        #expect(
            failures.fatal.map(\.summary) == [
                #"the task "db : install" failed on db1: No package matching 'mysql' is available"#,
                #"the task "start" failed on web1: non-zero return code: no database"#,
            ])
        #expect(failures.summary == failures.fatal[0].summary)
        #expect(failures.ignored.map(\.task) == ["may fail", "clean up"])
        #expect(failures.details.contains(#"starting\nno database"#) && !failures.details.contains("RECAP"))
        #expect(AnsiblePlaybook.remedy(for: failures.details).contains("`image.offers`"))
    }

    @Test(arguments: [
        ("Unable to encrypt nor hash, passlib must be installed", "`ansible.pip`"),
        ("Failed to import the required Python library (requests)", "`image.packages`"),
        ("Could not find the requested service systemd-resolved: host", "`image.packages`"),
        ("'vault_password' is undefined", "`vars`"), ("Permission denied (publickey).", "`ansible.leaveOut`"),
        ("Could not resolve host: example.org", "`downloads`"),
        ("level=fatal msg=\"failed to find cpu cgroup (v2)\"", "k3s needs cgroup controllers"),
        ("error gathering device information while adding custom device \"/dev/dri\"", "no devices"),
        ("Destination /a does not exist", "fix the play"),
    ])
    func blamesThePlayOnlyIfTheSandboxIsNotTheCause(error: String, remedy: String) {
        #expect(AnsiblePlaybook.remedy(for: error).contains(remedy))
    }

    @Test func tellsAnErrorOfAnsibleItself() {
        let failures = PlaybookFailures(
            in:
                "[WARNING]: no inventory\nERROR! the role 'db' was not found\n\nThe error appears to be in 'site.yml'\n"
        )
        #expect(failures.summary == "ERROR! the role 'db' was not found")
        #expect(failures.details.hasSuffix("'site.yml'"))
    }
}
