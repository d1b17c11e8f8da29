import DrillLab
import DrillManifest
import Machines
import ProjectSetup
import TestSupport
import Testing

/// What `init` and `validate` settle before the first build.
@Suite(.slow) struct FirstBuildTests {
    private static let vault = "$ANSIBLE_VAULT;1.1;AES256\n6162\n"

    @Test(arguments: [
        "apt_repository: {repo: 'deb https://a.example/ubuntu {{ ansible_facts.distribution_release }} main'}",
        "apt_repository: repo=ppa:acme/tools",
        "apt_repository: {repo: 'deb [arch={{ a.stdout }}] https://a.example/ubuntu {{ ansible_distribution_release }} main'}",
    ])
    func aSourceForUbuntuIsNamed(task: String) async throws {
        let repository = try UsersRepository(tasks: "apt: {name: jq}", task)
        #expect(
            try await repository.initialize().choices.contains { $0.hasSuffix("for Ubuntu (site.yml:4)") })
        #expect(
            try await repository.check().problems.first?.hasPrefix("site.yml:4: this source is for Ubuntu")
                == true)
    }

    @Test func dockersSourceForUbuntuIsReplacedByTheOneForDebian() async throws {
        let repository = try UsersRepository(
            tasks: "{name: Add it, apt_repository: {repo: "
                + "'deb https://download.docker.com/linux/ubuntu {{ ansible_distribution_release }} stable'}}"
        )
        try await repository.initialize()
        let manifest = try repository.profile().manifest
        #expect(manifest.ansible.leaveOut == ["Add it"] && manifest.provision.count == 2)
        #expect(try repository.text("drills/sandbox/prepare.sh").contains("/linux/debian $VERSION_CODENAME"))
        #expect(try await repository.check().problems == [])
    }

    @Test(arguments: [("pip: {name: a}", 2), ("pip: {name: a, virtualenv: /opt/a}", 1)])
    func pipMayWorkOutsideAVirtualEnvironment(task: String, steps: Int) async throws {
        let repository = try UsersRepository(tasks: task)
        try await repository.initialize()
        #expect(try repository.profile().manifest.provision.count == steps)
    }

    @Test(arguments: [("ubuntu", "Ubuntu", "systemd-resolved"), ("pi", "Raspberry Pi OS", "avahi-daemon")])
    func aDerivativeGetsItsStock(user: String, system: String, package: String) async throws {
        let repository = try UsersRepository(with: ["hosts.ini": "box ansible_user=\(user)\n"])
        try await repository.initialize()
        #expect(try repository.profile().manifest.image.packages.contains(package))
        #expect(try repository.text("drills/sandbox/parity.yml").contains("with \(system)"))
    }

    @Test(arguments: [("apt", true), ("dnf", false)])
    func mysqlFromAptMeansUbuntu(module: String, isUbuntu: Bool) async throws {
        let repository = try UsersRepository(tasks: "\(module): {name: [nginx, mysql-server]}")
        try await repository.initialize()
        #expect(try repository.profile().manifest.image.packages.contains("ufw") == isUbuntu)
    }

    @Test func factsAndParityFollowTheRelease() async throws {
        let repository = try UsersRepository(
            tasks: "assert: {that: ansible_distribution_release == 'trixie'}",
            "apt: {name: 'tool{{ ansible_distribution_major_version }}'}")
        try await repository.initialize()
        #expect(try repository.profile().manifest.image.offers == ["tool13"])
        try repository.editManifest("debian: trixie", to: "debian: bookworm")
        let check = try await repository.check()
        #expect(check.problems.first?.contains("it expects trixie, but `image.debian` is bookworm") == true)
        #expect(try await repository.profile().offeredPackages(cache: .standard()).contains("tool12"))
    }

    @Test func theRegistriesOfImagesAreListedOrNamed() async throws {
        let repository = try UsersRepository(
            tasks: "template: {src: compose.j2, dest: /a}", "copy: {src: stack, dest: /b}",
            "docker_container: {name: a, image: images.example.net/a}",
            and: [
                "compose.j2": "services:\n  a:\n    image: \"{{ wiki }}\"\n",
                "group_vars/all.yml": "wiki: acme/wiki:1\n",
                "stack/compose.yml":
                    "services:\n  b:\n    image: quay.io/b # new\n  c:\n    image: c.example:5000/c\n",
            ])
        try await repository.initialize()
        #expect(try repository.text("drills/sandbox/profile.yml").contains("  hosts: [docker-hub, quay]"))
        #expect(
            try await repository.check().notes == [
                "the plays use hosts that `downloads` lacks: c.example, images.example.net"
            ])
    }

    @Test(arguments: [
        ("{name: Open Longhorn, iptables: {chain: INPUT}}", "shell: curl -sfL https://get.k3s.io | sh -"),
        (
            "debug: {msg: no k3s here}",
            "get_url: {url: 'https://github.com/k3s-io/k3s/releases/k3s', dest: /a}"
        ), ("file: {path: /etc/k3s-notes, state: touch}", "systemd: {name: k3s-agent, state: started}"),
    ])
    func onlyInstallingK3sNeedsControllers(mention: String, installation: String) async throws {
        let repository = try UsersRepository(tasks: mention)
        try await repository.initialize()
        #expect(try !repository.profile().plan.playsNeedVMs && repository.profile().manifest.downloads == nil)
        try repository.write("- hosts: all\n  tasks:\n    - \(installation)\n", to: "site.yml")
        let problem = try await repository.check().problems.first ?? ""
        #expect(
            problem.hasPrefix("site.yml:3: k3s needs cgroup controllers") == (ResourceLimits.obstacle != nil))
    }

    @Test(arguments: [
        ("authorized_key: {user: a, key: b}", ["ansible~=12.0"], [String]()),
        ("community.general.htpasswd: {name: a}", ["ansible~=12.0"], ["python3-passlib"]),
        ("docker_network: {name: a}", [], ["python3-requests"]),
        (#"user: {name: a, password: "{{ 'b' | password_hash('sha512') }}"}"#, ["passlib"], []),
        ("template: {src: a.j2, dest: /a}", ["ansible~=12.0", "netaddr"], []),
    ])
    func collectionsAndLibrariesAreInstalled(task: String, pip: [String], packages: [String]) async throws {
        let repository = try UsersRepository(
            tasks: task,
            and: [
                "requirements.yml": "collections: [community.docker]\n",
                "a.j2": "{{ '::1' | ansible.utils.ipaddr }}",
            ])
        try await repository.initialize()
        let manifest = try repository.profile().manifest
        #expect(manifest.ansible.packages.filter { !$0.hasPrefix("ansible-core") } == pip)
        #expect(manifest.image.packages == packages)
    }

    @Test func validateNamesAllThatIsMissingAtOnce() async throws {
        let repository = try UsersRepository(with: [:])
        try await repository.initialize()
        try repository.write(
            "- hosts: all\n  tasks:\n    - docker_container: {image: nginx, name: '{{ word | password_hash }}'}\n",
            to: "site.yml")
        let notes = try await repository.check().notes
        #expect(notes.first == "site.yml:3: word has no value; give it a stand-in under `vars`")
        #expect(
            notes.dropFirst().map { $0.split(separator: " ").last }
                == ["community.docker", "passlib", "python3-requests", "docker-hub"])
    }

    @Test func onlyTheVariablesOfTheVaultGetStandIns() async throws {
        let repository = try UsersRepository(
            tasks: "{command: 'id {{ password }}', register: who}", "template: {src: a.j2, dest: /a}",
            and: [
                "group_vars/all/main.yml": "password: '{{ vault_password }}'\n",
                "group_vars/all/vault.yml": Self.vault,
                "a.j2":
                    "{{ token }} {{ who.rc }} {{ port | default(1) }} {% for i in range(2) %}{{ i }}{% endfor %}",
            ])
        try await repository.initialize()
        #expect(
            try repository.text("drills/sandbox/stand-ins.yml").split(separator: "\n").dropFirst()
                == ["token: stand-in-for-token", "vault_password: stand-in-for-vault_password"])
        #expect(try await repository.check().notes == [])
    }

    @Test(arguments: [
        ("localhost ansible_connection=local", "localhost"), ("[pi]\n127.0.0.1", "pi\n  connection: local"),
    ])
    func oneMachineStandsForTheServerThatRunsItsOwnPlays(hosts: String, pattern: String) async throws {
        let repository = try UsersRepository([
            "hosts.ini": hosts, "site.yml": "- hosts: \(pattern)\n  tasks:\n    - apt: {name: jq}\n",
        ])
        try await repository.initialize()
        let manifest = try repository.profile().manifest
        #expect(manifest.machines.map(\.name) == ["server"] && manifest.image.offers == ["jq"])
        #expect(try repository.text("drills/sandbox/inventory.yml").contains("ansible_connection: ssh"))
    }

    @Test(arguments: [
        "ansible.posix.authorized_key: {user: admin, exclusive: true, key: a}",
        "authorized_key: user={{ ansible_user }} exclusive=yes key=a",
    ])
    func aTaskThatLocksTheOperatorOutIsLeftOutOrNamed(task: String) async throws {
        let repository = try UsersRepository(tasks: task)
        try await repository.initialize()
        try repository.editManifest("\n  leaveOut: [authorized_key]", to: "")
        #expect(try await repository.check().problems.first?.hasPrefix("site.yml:3: this removes") == true)
    }

    @Test func aUserWhoIsReplacedIsNamed() async throws {
        let repository = try UsersRepository(with: [
            "hosts.ini": "a ansible_user=ops.team\nb ansible_user=OPS\n"
        ])
        #expect(
            try await repository.initialize().notes.contains {
                $0.hasPrefix("replaced by admin") && $0.hasSuffix("OPS, ops.team")
            })
    }
}
