import Testing

@testable import Provisioning

struct PlaySourceTests {
    private static let playbook = """
        ---
        - hosts: web
          roles: [common, nginx]

        # The lab has no such host.
        - hosts: mail
          roles: [common, postfix]
        """

    private static func play(at line: Int, role: String, hasHost: Bool) -> PlaySource {
        let paths = ["site.yml", "roles/common", "roles/\(role)"].map { "\(AnsibleSetup.lab)/\($0)" }
        return PlaySource(file: paths[0], line: line, paths: paths, hasHost: hasHost)
    }

    private let plays = [
        play(at: 2, role: "nginx", hasHost: true), play(at: 6, role: "postfix", hasHost: false),
    ]

    @Test(arguments: [("postfix", true), ("mail", true), ("nginx", false), ("no such", false)])
    func `a play without a host counts only if it was edited`(word: String, isSkipped: Bool) {
        let old = Self.playbook.replacing(word, with: "other")
        let found = plays.haveSkipped(editOf: "site.yml", from: old, to: Self.playbook)
        #expect(found == isSkipped)
    }

    @Test(arguments: [("postfix", true), ("common", false), ("nginx", false)])
    func `a role has run if any of its plays has a host`(role: String, isSkipped: Bool) {
        let found = plays.haveSkipped(editOf: "roles/\(role)/tasks/main.yml", from: "old", to: "new")
        #expect(found == isSkipped)
    }
}
