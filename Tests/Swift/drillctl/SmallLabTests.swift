import Boundary
import Foundation
import TestSupport
import Testing

/// Plays as people write them, on real container machines; one lab at a time.
@Suite(.serialized, .slow) struct SmallLabTests {
    /// Each play asserts what it needs, so a passed verdict says that all of them have worked.
    private static let usualPlays = """
        - name: Each host has its own user
          hosts: all
          gather_facts: false
          tasks:
            - {command: id -un, register: who, failed_when: who.stdout != ansible_user}

        - name: What a stock server does
          hosts: web
          become: true
          tasks:
            - package: {name: iptables, state: present}
            - apt: {name: iptables, update_cache: true}
            - package_facts:
            - ansible.builtin.hostname: {name: web-one}
            - cron: {name: mark, special_time: reboot, job: touch /run/cron-ran}
            - reboot:
            - wait_for: {path: /run/cron-ran, timeout: 60}
            - setup:
            - assert:
                that:
                  - ansible_hostname == 'web-one'
                  - ansible_default_ipv4.address == '10.77.0.1' and ansible_default_ipv4.interface == 'eth0'
                  - ansible_memtotal_mb == 700 and ansible_processor_vcpus == 3
                  - "'redis-server' not in ansible_facts.packages"

        - name: A package is installed where and when a play says so
          hosts: db
          become: true
          tasks:
            - shell: "! systemctl is-active redis-server && test $(cat /sys/devices/system/cpu/online) = 0-0"
            - package: {name: redis-server}
            - {command: redis-cli ping, register: answer, until: answer.stdout == 'PONG'}

        - name: What only a kernel can do
          hosts: all
          gather_facts: false
          tasks:
            - {name: Tune the kernel, command: /bin/false, register: tuned}
            - ansible.builtin.fail: {msg: "{{ item }} would be loaded"}
              loop: [overlay, br_netfilter]
            - assert: {that: tuned is skipped}
        """

    @Test func usualPlaysReachAVerdictThatNamesTheTasksLeftOut() async throws {
        let project = try await SmallProject(
            manifest: """
                machines: {web1: {cpus: 3, memory: 700MiB}, db1: {}}
                image: {user: [deploy, root, operator], offers: [redis-server, tree, no-such-package]}
                ansible: {leaveOut: [Tune the kernel, fail]}
                provision: {ansible: {playbook: site.yml, inventory: hosts.ini}}
                probes: {redis: {on: db1, run: redis-cli ping}}
                drills:
                  Stop:
                    cases:
                      - name: stopped
                        inject: {on: db1, run: systemctl stop redis-server}
                        confirm: {on: db1, run: "! redis-cli ping"}
                """,
            section: """
                ssh db1 sudo apt-get update --error-on=any
                ssh db1 sudo apt-get install --yes tree
                ssh db1 sudo systemctl start redis-server
                """,
            files: [
                "site.yml": Self.usualPlays,
                "hosts.ini": "[web]\nweb1 ansible_user=operator\n[db]\ndb1 ansible_user=root\n",
            ])
        try await project.using { project in
            // An observation that fails only once is no drift.
            try project.edit("drills/small/parity.yml", "'. /etc", to: "'mkdir /run/asked && exit 1; . /etc")
            let ended = try await project.run("run")
            try #require(ended.exit == 0, "\(ended.err)\(ended.out)")
            let verdict = try await project.run("verdicts", "--json").out
            #expect(
                verdict.contains(#"(Tune the kernel, fail): \"Tune the kernel\", \"ansible.builtin.fail\"."#))
            try await project.removeCheckpoint()
        }
    }

    private static func failingProject() async throws -> SmallProject {
        try await SmallProject(
            manifest: """
                machines: {web1: {}}
                image: {user: deploy}
                operator: {env: {ANSIBLE_COLLECTIONS_PATH: /usr/share/ansible/collections}}
                provision:
                  - {name: count, on: web1, run: echo once >>/srv/count}
                  - ansible: {playbook: site.yml, inventory: hosts.ini}
                probes: {page: {on: web1, run: cat /srv/page}}
                settle: 1s
                drills:
                  Stop:
                    cases:
                      - {name: stopped, inject: {on: web1, run: rm /srv/page}, confirm: {on: web1, run: "! cat /srv/page"}}
                """,
            files: [
                "hosts.ini": "web1\n",
                "site.yml": """
                - hosts: all
                  become: true
                  gather_facts: false
                  tasks:
                    - {name: may fail, command: ls /not-there, ignore_errors: true}
                    - {name: breaks, command: touch /no/folder/page}
                """,
            ])
    }

    @Test func aFailedBuildIsKeptAndGoesOnFromTheStepThatFailed() async throws {
        try await Self.failingProject().using { project in
            let failed = try await project.run("run")
            try #require(failed.exit == 2 && failed.err.contains("the machines are kept"), "\(failed.err)")
            #expect(
                failed.err.contains(
                    #"drillctl: the task "breaks" failed on web1: non-zero return code: touch:"#))
            let log = try #require(failed.err.firstMatch(of: /the plays' log: +SCRATCH(\S+)/)).1
            #expect(HostFiles.text(project.program.scratch + log)?.contains("...ignoring") == true)
            #expect(try await project.run("list").out.contains("held"))
            #expect(try await project.run("shell", "--", "cat", "hosts.ini").out == "web1\n")
            #expect(try await project.run("shell", "--", "sh", "-c", "exit 7").exit == 7)

            try project.edit("site.yml", "/no/folder/page", to: "/srv/index")
            try project.edit("site.yml", "  tasks:", to: "  tasks:\n    - package: {name: tree}")
            try project.edit(SmallProject.manifest, "user: deploy", to: "user: deploy, offers: [tree]")
            let unhealthy = try await project.run("up")
            #expect(unhealthy.exit == 2 && unhealthy.err.contains(/page: .*No such file/), "\(unhealthy.err)")

            try project.edit(SmallProject.manifest, "run: cat /srv/page", to: "run: cat /srv/index")
            let healthy = try await project.run("up")
            #expect(healthy.exit == 0 && healthy.err.contains("run site.yml: done before"), "\(healthy.err)")
            #expect(try await project.run("ssh", "web1", "cat", "/srv/count").out == "once\n")

            // Other memory takes new machines, and CI keeps none.
            var inCI = project
            inCI.program.environment["CI"] = "true"
            try project.edit(SmallProject.manifest, "web1: {}", to: "web1: {memory: 512MiB}")
            try project.edit(SmallProject.manifest, "echo once", to: "false")
            let again = try await inCI.run("up")
            #expect(again.exit == 2 && again.err.contains("`machines` has changed"), "\(again.err)")
            #expect(try await project.run("list").out == "no sandbox exists\n")
        }
    }

    @Test func whatAVisitorDoesToABuildIsInNoCheckpoint() async throws {
        try await Self.failingProject().using { project in
            let play = "ansible: {playbook: site.yml, inventory: hosts.ini}"
            let waitsForVisitor =
                "run: timeout 15 sh -c 'until ssh web1 test -e visited; do sleep 0.2; done' || true"
            try project.edit(SmallProject.manifest, play, to: waitsForVisitor)
            try project.edit(SmallProject.manifest, "run: cat /srv/page", to: "run: cat /srv/count")
            let visitor = Task {
                try await eventually("the build is entered", within: .seconds(900), every: .milliseconds(500))
                { () -> Bool? in
                    try await project.run("ssh", "web1", "touch", "visited").exit == 0 ? true : nil
                }
            }
            defer { visitor.cancel() }
            let ended = try await project.run("up")
            try #require(
                ended.exit == 0 && ended.err.contains("was entered during its build"), "\(ended.err)")
            #expect(
                try await project.run("ssh", "web1", "--", "ls", "visited", "/srv/count").out
                    == "/srv/count\n")
            _ = try await project.run("down")
            try await project.removeCheckpoint()
        }
    }
}
