import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import ProjectSetup
@testable import Provisioning

struct SandboxInventoryTests {
    private static let production = """
        all:
          vars: {ansible_user: pi, lan: 198.51.100.0/24, router: 198.51.100.1, port: '0644', ansible_port: 2222}
          children:
            nodes:
              hosts:
                Node_1.example.org: {ansible_host: 198.51.100.10, ansible_ssh_private_key_file: ~/.ssh/id}
                198.51.100.101: {peer: 'https://198.51.100.10:6443'}
                nas: {ansible_host: nas.example.org, ansible_user: root}
                nas-again: {ansible_host: nas.example.org}
                localhost: {}
              vars:
                token: !vault |
                  $ANSIBLE_VAULT;1.1;AES256
                  6162
        """

    @Test func eachComputerGetsOneMachine() throws {
        let inventory = try ProductionInventory(yaml: Self.production)
        #expect(
            inventory.hosts == [
                .init(machine: "host1", aliases: [], address: "198.51.100.101"),
                .init(machine: "node-1", aliases: [], address: "198.51.100.10"),
                .init(machine: "nas", aliases: ["nas.example.org"], address: nil),
            ])
        #expect(inventory.users == ["pi", "root"])
    }

    @Test func addressesAndSecretsAreReplacedAndAllElseStays() throws {
        let production = try ProductionInventory(yaml: Self.production)
        let inventory = try SandboxInventory(production, machines: ["nas", "node-1", "host1"], users: ["pi"])
        let text = inventory.text
        for kept in [
            "lan: 10.77.0.0/24", "router: 198.51.100.1\n", "port: '0644'", "https://10.77.0.2:6443",
            "10.77.0.3:", "token: stand-in-for-token",
        ] {
            #expect(text.contains(kept), "\(text)")
        }
        for gone in ["198.51.100.10", "2222", ".ssh", "ANSIBLE_VAULT", "root"] {
            #expect(!text.contains(gone))
        }
        #expect(inventory.encrypted == ["token"])
    }

    @Test func hostsWithoutAMachineAreLeftOutAndOtherAddressesOfProductionLeadNowhere() throws {
        let inventory = try SandboxInventory(
            ProductionInventory(yaml: Self.production), machines: ["host1"], users: ["pi"],
            networks: ["198.51.100.0/24"])
        #expect(inventory.leftOut == ["Node_1.example.org", "nas", "nas-again"])
        for kept in ["lan: 10.77.0.0/24", "router: 10.77.0.100", "https://10.77.0.101:6443", "localhost"] {
            #expect(inventory.text.contains(kept), "\(inventory.text)")
        }
    }

    @Test func anInterfacesAddressIsNoNetwork() throws {
        let production = try ProductionInventory(
            yaml: """
                all:
                  hosts: {a: {ansible_host: 198.51.100.200}}
                  vars: {own: 198.51.100.50/24, half: 198.51.100.128/25, nas: 192.168.9.9, pods: 10.42.0.0/16}
                """)
        let inventory = try SandboxInventory(production, machines: ["a"], users: ["pi"])
        for line in ["own: 10.77.0.100/24", "half: 10.77.0.0/24", "pods: 10.42.0.0/16"] {
            #expect(inventory.text.contains(line), "\(inventory.text)")
        }
        #expect(inventory.kept == ["192.168.9.9"])
    }

    @Test func hostsBehindPortsOfAnotherComputerAreMachinesOfTheirOwn() throws {
        let production = try ProductionInventory(
            yaml: """
                all:
                  hosts:
                    a: {ansible_host: 127.0.0.1, ansible_port: 2222}
                    b: {ansible_host: 198.51.100.1, ansible_port: 2200}
                    c: {ansible_host: 198.51.100.1, ansible_port: 2201}
                    d: {ansible_host: '{{ ip }}', ip: 198.51.100.4, ansible_port: 2222}
                """)
        #expect(production.hosts.map(\.machine) == ["a", "b", "c", "d"])
        #expect(production.hosts.map(\.address) == [nil, nil, nil, "198.51.100.4"])
    }

    @Test func aSpareAddressKeepsItsLastPartIfThatIsFree() {
        let networks = ["198.51.100.11", "198.51.100.1", "198.51.100.239/32", "198.51.100.254", "10.0.0.0/8"]
        #expect(
            SpareAddresses.of(networks, besides: ["198.51.100.11"], machines: 1) == [
                "198.51.100.0/24": "10.77.0.0/24", "198.51.100.239": "10.77.0.239",
                "198.51.100.1": "10.77.0.238", "198.51.100.254": "10.77.0.237",
            ])
    }
}
