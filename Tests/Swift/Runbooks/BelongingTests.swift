import Testing

@testable import Runbooks

/// The lab is asked where a program, a unit, a path or a host belongs.
struct BelongingTests {
    private static let files = MachineFiles([
        "pi1": ["/var/log", "/home/pi", "/home/pi/archive", "/usr/local/bin/k3s"],
        "pi2": ["/var/log", "/var/backups", "/etc/systemd/system/wiki.service"],
    ])

    private func findings(_ script: String, isBuilt: Bool = false) throws -> [RunbookFinding] {
        var wild = try Wild(sh: script, Wild.wide)
        wild.profile.operatorPrograms = .operatorSide(tools: ["kubectl"])
        wild.profile.operatorFolders = ["/home/operator", "/tmp", "/dev", "/etc/hosts"]
        if isBuilt {
            wild.profile.machineFiles = Self.files
            wild.profile.machinePrograms = ProgramSet(paths: [
                "/usr/local/bin/k3s", "/usr/bin/ls", "/usr/bin/mkdir",
            ])
        }
        return try wild.checked().flatMap(\.findings)
    }

    @Test(arguments: [
        ("ls -l /home/pi/archive/\ntail /var/log/archive.log", "pi1"),
        ("tail /var/log/archive.log", "MACHINE"),
        ("psql wiki < /var/backups/wiki.sql", "pi2"), ("tar --file=/var/backups/a.tar -x", "pi2"),
        ("k3s etcd-snapshot list", "pi1"), ("sudo systemctl restart wiki", "pi2"),
    ])
    func whatOnlyAMachineHasOffersOn(script: String, machine: String) throws {
        for (isBuilt, place) in [(false, "on: MACHINE"), (true, "on: \(machine)")] {
            let found = try findings(script, isBuilt: isBuilt)
            #expect(found.map(\.suggestion) == [.rule(.block, line: 4, place)])
            #expect(found.allSatisfy { !$0.isNote && $0.message.has(place) })
        }
    }

    @Test func aPathThatIsNowhereIsNamed() throws {
        let typedHere = try findings("ls /srv/bakups", isBuilt: true)
        #expect(typedHere.map(\.weight) == [.undrillable] && typedHere[0].message.has("neither"))
        let typedThere = try findings("ssh pi1 ls /srv/bakups", isBuilt: true)
        #expect(
            typedThere.map(\.message) == [
                "no machine had `/srv/bakups` when the lab was built; check the path"
            ])
    }

    @Test(arguments: [
        "cp /etc/hosts /tmp/a 2>/dev/null", "ssh pi1 ls /var/log/a", "kubectl get --raw /readyz",
        "sed -i /old/d notes", "scp pi1:/var/log/a .", "echo /srv/a", "kubectl exec a -- ls /data",
        "ssh pi1 mkdir /srv/new\nssh pi1 ls /srv/new/a",
    ])
    func otherPathsAreNot(script: String) throws {
        #expect(try findings(script, isBuilt: true) == [])
    }

    @Test(arguments: [("ssh pi1 curl -fsSL https://get.docker.com -o a", true), ("ssh nas.home date", false)])
    func theHostOfAURLMayBeADownload(script: String, isOffered: Bool) throws {
        #expect(try findings(script).map { $0.message.has("`downloads.duringDrills`") } == [isOffered])
    }
}
