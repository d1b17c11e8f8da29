import DrillManifest
import Foundation
import Machines
import StrictYAML
import TestSupport
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import ProjectSetup
@testable import Provisioning

/// What `drillctl init` makes of an inventory's variables and of the plays' tasks.
@Suite(.slow) struct DraftTests {
    /// What a template gives in a play for each host, with a sandbox's files and inventory and no further option.
    private func values(of template: String, in repository: UsersRepository) async throws -> [String] {
        let (manifest, tree) = (try repository.profile().manifest, try WorkingTree(of: repository.path))
        let printed = try await IsolatedAnsible.with(environment: [:]) {
            try tree.copy(to: $0, replacing: manifest.addressesInFiles)
        } _: {
            try await $0.output(
                of: [
                    "ansible", "all", "--inventory=drills/sandbox/inventory.yml", "--playbook-dir=.",
                    "--forks=1",
                    "--module-name=debug", "--args=msg='<\(template)>'",
                ], or: "Ansible failed")
        }
        return printed.matches(of: /"<(.*)>"/).map { String($0.1) }.sorted()
    }

    @Test func virtualAddressesAndThoseOfInterfacesBecomeFreeOnesOfTheSandbox() async throws {
        let repository = try UsersRepository(with: [
            "hosts.ini": UsersRepository.hosts + "[web:vars]\nvip=198.51.100.50\n",
            "group_vars/all.yml": "cidr: 198.51.100.60/24\nlan: 198.51.100.0/24\n",
        ])
        try await repository.initialize()
        #expect(
            try repository.profile().networks == ["198.51.100.11", "198.51.100.50", "198.51.100.60"])
        #expect(
            try await values(of: "{{ vip }} {{ cidr }} {{ lan }}", in: repository)
                == ["10.77.0.50 10.77.0.60/24 10.77.0.0/24"])
        let first = try repository.text("drills/sandbox/inventory.yml")
        _ = try await repository.project.refresh()
        #expect(try repository.text("drills/sandbox/inventory.yml") == first)

    }

    @Test func productionsPortAndJumpHostBesideAPlaybookDoNotCount() async throws {
        let repository = try UsersRepository(with: [
            "group_vars/all.yml":
                "ansible_port: 2222\nansible_ssh_port: 2222\nansible_ssh_common_args: -J gate\n"
        ])
        try await repository.initialize()
        let template = "{{ ansible_port }} {{ ansible_ssh_port }} {{ ansible_ssh_common_args }}"
        #expect(try await values(of: template, in: repository) == ["22 22 "])
    }

    @Test func eachHostKeepsItsUserAndEachUserExists() async throws {
        let repository = try UsersRepository(with: [
            "hosts.ini": "app ansible_user=deploy\npve1 ansible_user=root\npve2 ansible_user=root\n",
            "site.yml": "- hosts: all\n- hosts: app\n  vars: {ansible_user: backup}\n",
        ])
        try await repository.initialize()
        let image = try repository.profile().manifest.image
        #expect(image.user == "root" && image.furtherUsers == ["backup", "deploy"])
        #expect(
            try await values(of: "{{ inventory_hostname }} {{ ansible_user }}", in: repository)
                == ["app deploy", "pve1 root", "pve2 root"])

        try repository.editManifest("[root, deploy, backup]", to: "[root, deploy]")
        #expect(
            try await repository.check().problems == [
                "site.yml logs in as backup, but no machine has that user; add it to `image.user`"
            ])
    }

    @Test func whatThePlaysInstallOnDebianIsOfferedAndNotInstalled() async throws {
        let repository = try UsersRepository(with: [
            "group_vars/web.yml": "php: '8.2'\ntoken: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162\n",
            "site.yml": """
            - hosts: all
              vars: {tools: [git, "php{{ php }}-cli"]}
              roles: [db]
              tasks:
                - apt: name={{ item }} state=present
                  with_items: ["{{ tools }}", htop=3.2.2-2]
                - ansible.builtin.package: {name: "{{ lookup('env', 'EDITOR') }}"}
                - apt: {pkg: "jq,rsync"}
                - apt: {name: telnet, state: absent}
                - package: {name: httpd}
                  when: ansible_facts['os_family'] == 'RedHat'
                - shell: apt-get update && apt-get -y install --no-install-recommends socat
                - copy: {content: "{{ token }}", dest: /token}
            """,
            "roles/db/meta/main.yml": "dependencies: [{role: base, extra: acl}]\n",
            "roles/base/tasks/main.yml": "- apt: {name: '{{ extra }}'}\n",
            "roles/db/vars/Debian.yml": "server: default-mysql-server\n",
            "roles/db/tasks/main.yml": """
            - include_vars: "{{ item }}"
              with_first_found: ["{{ ansible_distribution }}-12.yml", "{{ ansible_os_family }}.yml"]
            - include_tasks: "on-{{ ansible_os_family | lower }}.yml"
            """,
            "roles/db/tasks/on-debian.yml": "- block:\n    - apt: {name: '{{ server }}'}\n",
        ])
        try await repository.initialize()
        let image = try repository.profile().manifest.image
        #expect(
            image.offers == [
                "acl", "default-mysql-server", "git", "htop", "jq", "php8.2-cli", "rsync", "socat",
            ])
        #expect(image.packages == [])
        let manifest = try repository.text("drills/sandbox/profile.yml")
        #expect(
            manifest.contains(
                "# Add the packages that are named by a variable at site.yml:7: {{ lookup('env', 'EDITOR') }}"
            ))

        try repository.editManifest("git, htop, ", to: "")
        #expect(try await repository.check().notes == [])
        let offers = try await repository.profile().offeredPackages(cache: .standard())
        #expect(Set(offers) == Set(image.offers))
    }

    @Test func aLibraryThatModulesNeedAndNoPlayInstallsIsOnEveryMachine() async throws {
        let repository = try UsersRepository(with: [
            "site.yml": """
            - hosts: all
              tasks:
                - community.crypto.openssl_privatekey: {path: /etc/key}
                - apt: {name: python3-psycopg2}
                - postgresql_db: {name: shop}
            """
        ])
        try await repository.initialize()
        #expect(try repository.profile().manifest.image.packages == ["python3-cryptography"])
    }

    @Test func wellKnownHostsAreListedAndOthersOnlyNamed() async throws {
        let repository = try UsersRepository(with: [
            "site.yml": """
            - hosts: all
              vars: {release: "https://github.com/helm/helm/releases"}
              tasks:
                - get_url: {url: "{{ release }}/helm.tgz", dest: /tmp}
                - command: docker run quay.io/prometheus/node-exporter
                - uri: {url: "https://api.shop.example/deploy", method: POST}
                - copy: {content: "see https://ghcr.io/docs", dest: /etc/motd}

            """
        ])
        try await repository.initialize()
        let manifest = try repository.profile().manifest
        #expect(manifest.downloads?.hosts.map(\.host) == HostSet.github.hosts + HostSet.quay.hosts)
        #expect(
            try String(contentsOfFile: "\(manifest.folder)/profile.yml", encoding: .utf8).contains(
                "not production's: [api.shop.example]"))
    }

    @Test(arguments: [("k3s", 2048), ("longhorn", 4096)])
    func onlyReplicatedVolumesGetVMs(role: String, memoryMB: Int) async throws {
        let repository = try UsersRepository(with: [
            "site.yml": "- hosts: all\n  roles: [\(role)]\n",
            "roles/\(role)/tasks/main.yml": "- command: swapoff -a\n",
        ])
        try await repository.initialize()
        let profile = try repository.profile()
        #expect(profile.plan.playsNeedVMs == (role == "longhorn"))
        #expect(profile.manifest.machines.map(\.memoryMB) == [memoryMB])
        #expect(profile.manifest.downloads?.hosts.map(\.host) == (role == "k3s" ? HostSet.k3s.hosts : nil))
        #expect(try await repository.check().problems.isEmpty == (role == "longhorn"))
    }

    @Test func anAirGapInstallationOfK3sDownloadsNothing() async throws {
        let repository = try UsersRepository(
            tasks: "copy: {src: images.tar, dest: /var/lib/rancher/k3s/agent/images/}",
            and: ["images.tar": ""])
        try await repository.initialize()
        let manifest = try repository.profile().manifest
        #expect(manifest.downloads == nil && manifest.machines.map(\.memoryMB) == [2048])
    }
}
