import JobWatching
import Surveys
import Testing

@testable import ProjectSetup

/// What `init` and `validate` say about scripts of init.d, UDP ports and variables without a value.
struct UncoveredTests {
    @Test func `a running unit without a main process gets a probe that sees its death`() {
        var script = LabSurvey.Item(.unit, "beacon.service", in: "box", states: [.runs])
        script.about = ["pid": "0", "main process": "unknown"]
        var oneshot = LabSurvey.Item(.unit, "filter.service", in: "box", states: [.runs])
        oneshot.about = ["pid": "0"]
        var socket = script
        socket.name = "dbus.socket"
        let found = FoundService.all(in: LabSurvey(items: [script, oneshot, socket]), started: [])
        #expect(found == [FoundService(unit: "beacon", on: "box")])
        #expect(
            found.first?.probe.script == "systemctl show --value --property=SubState beacon | grep -x running"
        )
    }

    @Test func `only the UDP ports of servers that others can reach are named`() {
        let lines = [
            "0.0.0.0:7007 beacon beacon.service", "[::]:7007 beacon beacon.service", "0.0.0.0:51820",
            "127.0.0.1:323 chronyd chrony.service", "0.0.0.0:68 dhclient networking.service",
            "0.0.0.0:40112 app app.service", "0.0.0.0:53 unbound unbound.service",
            "0.0.0.0:5353 avahi-daemon avahi-daemon.service", "0.0.0.0:3478 docker-proxy docker.service",
        ]
        let ports = UDPPort.all(in: lines, on: "box")
        #expect(ports.map(\.number) == [3478, 7007, 51820])
        #expect(ports[1].gap.hasPrefix("nobody asks UDP port 7007 on box (beacon); next: add a probe"))
    }

    @Test func `the variables of an example file share one note, which names it`() async throws {
        let repository = try UsersRepository(with: [:])
        try await repository.initialize()
        try repository.write("domain: a.example\nmail: a@a.example\n", to: "vars.yml.example")
        try repository.write(
            "- hosts: all\n  tasks:\n    - command: echo {{ domain }} {{ mail }} {{ word }}\n", to: "site.yml"
        )
        #expect(
            try await repository.check().notes == [
                "these variables have no value: domain, mail; name vars.yml.example, or a copy of it with stand-ins, under `vars`",
                "site.yml:3: word has no value; give it a stand-in under `vars`",
            ])
    }
}
