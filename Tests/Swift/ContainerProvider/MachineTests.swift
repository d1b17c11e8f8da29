import Boundary
import ContainerProvider
import Foundation
import Machines
import TestSupport
import Testing

@Suite(.slow) struct MachineTests {
    @Test func aRestoredMachineHasItsImageAndWhatThePlaysLeft() async throws {
        try await TinyLab.with { _, one, two async throws in
            #expect(try await one.shell("hostname; greet; cat /srv/data/note") == "one\nhello\nprovisioned")
            #expect(try await one.shell("stat -c %U /srv/data/note /usr/local/bin/greet") == "tester\nroot")
            #expect(try await one.run("test", "-e", "/etc/issue.net").exit == 1)
            #expect(
                try await one.shell("systemctl is-system-running --wait || systemctl --failed") == "running")
            #expect(try await one.reaches("two.home"))
            for file in ["/etc/machine-id", "/etc/ssh/ssh_host_ed25519_key.pub"] {
                #expect(try await one.shell("cat \(file)") != two.shell("cat \(file)"))
            }
        }
    }

    @Test func anInitScriptStartsAndDebiansTimersCanBeEnabled() async throws {
        try await TinyLab.with { _, one, _ in
            let said = try await one.shell(
                #"""
                systemctl is-system-running --wait >/dev/null
                printf '#!/bin/sh\necho $1 >/run/old\n' >/etc/init.d/old && chmod +x /etc/init.d/old
                systemctl daemon-reload && systemctl start old && cat /run/old
                systemctl enable --quiet --now apt-daily.timer
                systemctl show --property=ActiveState,TimersCalendar apt-daily.timer
                """#)
            #expect(said == "start\nActiveState=active")
        }
    }

    @Test func theOperatorLogsInAndHasSudo() async throws {
        try await TinyLab.with { sandbox, _, _ in
            let home = "\(sandbox.folder)/home"
            try HostFiles.makePrivateFolder(home)
            let root = OperatorRoot(home: home, mounts: [Mount(source: sandbox.safe, target: "/safe")])
            let login = [
                "ssh", "-i", "/safe/key", "-o", "StrictHostKeyChecking=no", "tester@two.home", "sudo id -un",
            ]
            let said = try await HostCommand.run(
                sandbox.namespace.operatorCommand(root, login), deadline: .seconds(60))
            #expect(said.text == "root\n", "\(said.lastWords)")
        }
    }

    @Test func aCommandHasInputOutputAStatusAndADeadline() async throws {
        try await TinyLab.with { _, one, _ in
            let said = try await one.run(
                ["sh", "-c", "cat /dev/stdin; echo no >/dev/stderr; exit 3"], input: "yes",
                deadline: .seconds(60))
            #expect((said.exit, said.stdout, said.stderr) == (3, "yes", "no\n"))
            #expect(try await one.run("no-such-program").exit == 127)
            let late = await #expect(throws: ControlError.self) {
                try await one.run(["sh", "-c", "sleep 777; true"], input: nil, deadline: .seconds(1))
            }
            #expect(late?.kind == .timedOut)
            try await eventually("the command is gone", within: .seconds(30)) {
                try await one.run("pgrep", "-x", "sleep").exit == 1 ? () : nil
            }
        }
    }

    /// systemd does this to every process while it shuts down, and a machine cannot end before its commands have.
    @Test func aCommandEndsAlthoughTheMachineStoppedItForAMoment() async throws {
        try await TinyLab.with { _, one, _ async throws in
            let wake = "until grep -q '^State:.T' /proc/$$/status; do sleep 0.05; done; kill -CONT $$"
            #expect(try await one.shell("(\(wake)) & kill -STOP $$; echo ended") == "ended")
        }
    }

    @Test func aCommandInheritsNothingButItsPipes() async throws {
        try await TinyLab.with { _, one, _ async throws in
            #expect(try await one.run("ls", "/proc/self/fd").stdout == "0\n1\n2\n3\n")
            #expect(try await one.shell("id; pwd") == "uid=0(root) gid=0(root) groups=0(root)\n/")
            #expect(try await one.run("sh", "-c", "kill -PIPE $$").exit == 128 + 13)
        }
    }

    @Test func cuttingThePowerEndsItAndKeepsItsFiles() async throws {
        try await TinyLab.with { _, one, two in
            let before = try await one.bootID
            try await one.shell("echo kept >/srv/data/later; touch /run/lost")
            try await one.cutPower()
            #expect(await !one.isOn)
            #expect(await !one.wasKilled)
            #expect(try await !two.reaches("one"))
            await #expect(throws: MachineError.self) { try await one.run("true") }
            try await one.powerOn(deadline: .seconds(60))
            #expect(try await one.shell("test ! -e /run/lost; cat /srv/data/later") == "kept")
            #expect(try await one.bootID != before)
            try await two.waitUntilItReaches("one")
        }
    }

    @Test func aRestartStopsServicesInOrderAndARebootFromInsideBootsAgain() async throws {
        try await TinyLab.with { _, one, _ in
            try await one.shell("systemd-run -p 'ExecStop=/bin/touch /srv/data/stopped' sleep 777")
            try await one.restart(deadline: .seconds(60))
            let before = try await one.shell("test -e /srv/data/stopped; cat /proc/sys/kernel/random/boot_id")
            _ = try? await one.run("systemctl", "reboot")
            try await eventually("it has booted again", within: .seconds(60)) {
                try await one.shell("systemctl -q is-active ssh; cat /proc/sys/kernel/random/boot_id")
                    == before ? nil : ()
            }
            _ = try? await one.run("systemctl", "poweroff")
            try await eventually("it is off", within: .seconds(60)) { await one.isOn ? nil : () }
            #expect(await !one.wasKilled)
        }
    }

    @Test func aPausedOrUnpluggedMachineDoesNotAnswer() async throws {
        try await TinyLab.with { _, one, two in
            try await one.hang()
            #expect(try await one.isHanging)
            #expect(try await !two.reaches("one"))
            await #expect(throws: ControlError.self) {
                try await one.run(["true"], input: nil, deadline: .seconds(1))
            }
            await one.resume()
            try await two.waitUntilItReaches("one")

            try await one.unplug()
            try await one.pause()
            try await one.cutPower()
            try await one.powerOn(deadline: .seconds(60))
            try await one.waitUntilItReaches("one")
            #expect(try await !two.reaches("one"))
            try await one.plugIn()
            try await two.waitUntilItReaches("one")
        }
    }

    @Test func aDestroyedMachineComesBackOnlyAsABlankOne() async throws {
        try await TinyLab.with { _, one, two in
            let key = try await one.shell("cat /etc/ssh/ssh_host_ed25519_key.pub")
            try await one.destroy()
            let error = await #expect(throws: MachineError.self) {
                try await one.powerOn(deadline: .seconds(60))
            }
            #expect(error?.isLostForGood == true)
            try await one.replace(deadline: .seconds(60))
            #expect(try await one.shell("test ! -e /srv/data; cat /etc/ssh/ssh_host_ed25519_key.pub") != key)
            try await two.waitUntilItReaches("one")
        }
    }

    @Test func whatNeedsACapabilityIsRefusedByName() async throws {
        try await TinyLab.with { _, one, _ in
            let clock = await #expect(throws: MachineError.self) { try await one.loseTime(.seconds(60)) }
            #expect(clock?.description.contains("own-clock") == true)
            let disk = await #expect(throws: MachineError.self) { try await one.cutPower(keepingSome: 1) }
            #expect(disk?.description.contains("volatile-disk") == true)
            #expect(await one.isOn)
        }
    }
}
