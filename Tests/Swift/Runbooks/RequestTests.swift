import Testing

@testable import Runbooks

/// Which of a section's HTTP requests a quiet run may repeat.
struct RequestTests {
    private func requests(in script: String) throws -> [Section.Request] {
        try Runbook(text: "## Fix\n\n```sh\ndate\n\(script)\n```\n", name: "R.md").section(titled: "Fix")
            .requests
    }

    @Test(arguments: [
        "curl -fsS --retry 20 -o /dev/null -w '%{http_code}\\n' https://go.test/old1",
        "wget -qO- http://app/a",
        "ssh app 'sudo curl -s localhost/a | grep ok'",
        "kubectl exec deploy/app -- curl localhost/a >/dev/null",
    ])
    func `a plain GET is repeated without the commands around it`(command: String) throws {
        let found = try requests(in: "rm -r /srv && \(command) | sh")
        #expect(found.map(\.place) == ["R.md:5"])
        #expect(found.first?.alone?.steps.map(\.block?.script) == [command + "\n"])
    }

    @Test(arguments: [
        "curl -X DELETE http://app/a", "curl -d a=1 http://app/a", "curl -o /srv/a http://nas/a",
        "curl \"$URL\"",
        "curl http://nas/a >/srv/a", "wget http://nas/a", "wget -qO- --post-data=a http://app",
        "ssh app 'rm /srv/a; curl localhost'", "ssh app 'curl http://nas/a >/srv/a'",
    ])
    func `any other request is only named`(command: String) throws {
        #expect(try requests(in: command).map { $0.alone == nil } == [true])
    }
}
