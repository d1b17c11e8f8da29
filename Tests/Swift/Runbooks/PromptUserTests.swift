import Testing

@testable import Runbooks

struct PromptUserTests {
    private func session(_ lines: String..., settings: String = "") throws -> Wild {
        try Wild(
            "```console\n\(lines.joined(separator: "\n"))\n```", "\(Wild.wide)\n\(settings)",
            lab: LabFacts(users: ["ubuntu"]))
    }

    @Test func `a user without the operator's key is reached with sudo`() throws {
        let wild = try session("postgres@pi1:~$ id", "ubuntu@pi1:~$ ls", "root@pi1:~# df")
        #expect(try wild.typed() == ["postgres@pi1: id", "pi1: ls", "root@pi1: df"])
        #expect(
            try wild.section().steps.map { $0.logins[0].block?.script } == [
                "ssh pi1", "ssh ubuntu@pi1", "ssh pi1",
            ])
    }

    @Test func `an entry of hosts may replace the machine or the user`() throws {
        #expect(
            try session("postgres@db:~$ id", settings: "hosts: {db: pi1}").typed() == ["postgres@pi1: id"])
        #expect(try session("ann@db:~$ id", settings: "hosts: {ann@db: ubuntu@pi1}").typed() == ["pi1: id"])
    }

    @Test func `after a login, a user that no step has changed to gets a note`() throws {
        #expect(
            try session("$ ssh pi1", "postgres@pi1:~$ id").messages(.login).first?.hasSuffix(
                "`on: postgres@pi1`") == true)
        #expect(try session("$ ssh pi1", "$ sudo -iu postgres", "postgres@pi1:~$ id").messages(.login) == [])
    }
}
