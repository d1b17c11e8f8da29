import Boundary
import DrillManifest
import Foundation
import Machines
import ProjectSetup
import TestSupport
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// What `drillctl validate` says about plays.
@Suite(.slow) struct PlayCheckTests {
    private static let forKernels = """
        - hosts: all
          tasks:
            - ansible.posix.sysctl: {name: "{{ item }}", value: "10"}
              loop: [net.ipv4.ip_forward, vm.swappiness]
            - community.general.modprobe: {name: overlay}
            - name: No swap
              shell: sync && swapoff -a
            - service: {name: chrony, state: started}
              tags: clock
            - sysctl: {name: net.ipv4.ip_forward, value: "1"}
            - command: modprobe bonding
              when: ansible_os_family == "RedHat"
        """

    @Test func tasksThatNeedAKernelAreListedWithTheChoice() async throws {
        let repository = try UsersRepository(with: ["site.yml": Self.forKernels])
        try await repository.initialize()
        let problems = try await repository.check().problems
        #expect(problems.map { $0.prefix { $0 != " " } } == [3, 5, 6, 8].map { "site.yml:\($0):" })
        #expect(
            problems.first == "site.yml:3: a container cannot set vm.swappiness; run on VMs with "
                + "`needs: [own-kernel]`, or add sysctl to `ansible.leaveOut`")

    }

    @Test func linesThatRelyOnAProxyAreNamed() async throws {
        let repository = try UsersRepository(
            tasks: "shell: . /etc/drill-downloads.env", "debug: {msg: '{{ ansible_env.https_proxy }}'}",
            "debug: {msg: '{{ ansible_env.http_proxy | default(omit) }}'}",
            "{command: /bin/true, environment: {http_proxy: ''}}",
            and: ["README.md": "We once used /etc/drill-downloads.env.\n"])
        try await repository.initialize()
        try repository.editManifest("# downloads:", to: "downloads: {hosts: a.test} #")
        let found = try await repository.check()
        let advice = "since each host under `downloads` is reached by its name"
        #expect(
            found.problems == ["site.yml:3: a sandbox has no /etc/drill-downloads.env; remove it, \(advice)"])
        #expect(
            found.notes.filter { $0.contains("_proxy") }
                == ["site.yml:4: a sandbox does not set https_proxy; let it be empty, \(advice)"])
    }

    @Test func aSourceThatIsEmptyWhilePlaysRunIsNamed() async throws {
        let repository = try UsersRepository(
            tasks: "{copy: {src: 'docs/{{ item }}.md', dest: /a}, loop: [help]}",
            "copy: {src: docs/named.md, dest: /b}", "copy: {src: docs, dest: /c}",
            and: ["docs/help.md": "Help\n", "docs/named.md": "Named\n"])
        try await repository.initialize()
        let problems = try await repository.check().problems
        #expect(
            problems.map { $0.prefix { $0 != ";" } } == ["site.yml:3: docs/help.md is empty while plays run"])
    }

    @Test(arguments: [
        ("{run: journalctl -u app | grep PANIC}", true), ("{run: grep -q ERROR /var/log/app.log}", true),
        ("{run: kubectl -n shop logs app | grep full}", true), ("{run: test -e /srv/logs/gone}", false),
        ("{run: journalctl -u app | grep PANIC, history: true}", false),
        ("{run: journalctl -u app --since -2s | grep PANIC, history: false}", false),
    ])
    func aConfirmThatReadsALogNeedsHistory(confirm: String, isNamed: Bool) throws {
        let repository = try UsersRepository(with: [
            "drills/sandbox/profile.yml": """
            schema: 1
            production: {networks: [203.0.113.0/24]}
            machines: {web: {}}
            probes: {site: {run: "true"}}
            drills: {Down: {cases: [{name: a, inject: {run: "true"}, confirm: \(confirm)}]}}
            """
        ])
        let notes = try repository.profile().manifest.notesOnConfirms
        #expect(
            notes.map { $0.hasPrefix("profile.yml:5: ") && $0.hasSuffix("`history: true`") }
                == (isNamed ? [true] : []))
    }

    @Test func tasksAreLeftOutByNameModuleOrTagAndAnEntryMustMatchOne() async throws {
        let repository = try UsersRepository(with: ["site.yml": Self.forKernels])
        try await repository.initialize()
        try repository.editManifest("# vars: drills/sandbox/stand-ins.yml", to: "skipTags: clock")
        try repository.editManifest(
            "# leaveOut: [sysctl, modprobe, 'No swap', service]",
            to: "leaveOut: [sysctl, community.general.modprobe, No swap, No swop]")
        let problems = try await repository.check().problems
        try #require(problems.count == 1, "\(problems)")
        #expect(problems[0].contains(/profile.yml:\d+: .*no task .* `No swop`; did you mean `No swap`\?/))
    }

    @Test func aFileOfVariablesThatGitIgnoresIsNamed() async throws {
        let repository = try UsersRepository(with: [
            ".gitignore": "config.yml\nsecret.yml\n", "config.yml": "colour: blue\n",
            "group_vars/all/secret.yml": "a: b\n", "site.yml": "- hosts: all\n  vars_files: [config.yml]\n",
        ])
        try await repository.initialize()
        let check = try await repository.check()
        #expect(
            check.problems.contains {
                $0.hasPrefix("site.yml:1: git ignores config.yml, so no sandbox gets it")
            })
        #expect(check.notes.contains { $0.hasPrefix("git ignores group_vars/all/secret.yml") })

        try repository.editManifest("provision:\n", to: "provision:\n  - run: echo {} >config.yml\n")
        #expect(try await repository.check().problems == [])
    }

    @Test func whatWasNotReadIsSaid() async throws {
        let repository = try UsersRepository(with: [
            "requirements.yml": "- src: acme.nginx\n", "site.yml": "- hosts: all\n  roles: [acme.nginx]\n",
        ])
        try await repository.initialize()
        var check = try await repository.check()
        #expect(check.problems == [] && check.unread.first?.contains("the role 'acme.nginx'") == true)

        let includes = ["{{ ansible_hostname }}.yml", "broken.yml", "absent.yml", "typo.yml"]
        try repository.write(
            "- hosts: all\n  tasks:\n" + includes.map { "    - include_tasks: '\($0)'\n" }.joined(),
            to: "site.yml")
        try repository.write("- debug: {\n", to: "broken.yml")
        try repository.write("- debgu:\n", to: "typo.yml")
        check = try await repository.check()
        #expect(check.unread.map { $0.prefix(11) } == ["site.yml:3:", "typo.yml:1:"])
        #expect(check.problems.map { $0.prefix { $0 != " " } } == ["broken.yml:2:", "site.yml:5:"])
    }

    @Test func playsThatMatchNoHostAreAMistake() async throws {
        let repository = try UsersRepository(with: [:])
        try await repository.initialize()
        try repository.write("- hosts: wep\n", to: "site.yml")
        #expect(
            try await repository.check().problems == [
                "site.yml: no host of the inventory matches wep, so it would do nothing"
            ])
    }

    @Test(arguments: ["", "ansible/acme/lab/"])
    func theWorkingTreeIsItsOwnCollection(folder: String) async throws {
        let repository = try UsersRepository([
            "\(folder)galaxy.yml": "namespace: acme\nname: lab\nversion: 1.0.0\n",
            "\(folder)inventory/hosts.ini": UsersRepository.hosts,
            "\(folder)playbooks/site.yml": "- hosts: all\n  roles: [acme.lab.greet]\n",
            "\(folder)roles/greet/tasks/main.yml": "- apt: {name: cowsay}\n",
        ])
        try await repository.initialize()
        #expect(try repository.profile().manifest.image.offers == ["cowsay"])
        var check = try await repository.check()
        #expect(check.problems == [] && check.unread == [])

        // The same with the installation that a run makes, here without a download.
        let manifest = try repository.text("drills/sandbox/profile.yml")
        try repository.write(
            manifest.replacing("  version:", with: "  # version:"), to: "drills/sandbox/profile.yml")
        let cache = try repository.cache
        try await AnsibleSetup(repository.profile().manifest)
            .fetch(into: cache, progress: BringUp(timings: cache.timings) { _ in })
        #expect(try repository.profile().ansible(from: cache).isComplete)
        check = try await repository.check()
        #expect(check.problems == [] && check.unread == [])
    }
}
