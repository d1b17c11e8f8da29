import DrillManifest
package import Provisioning
import StrictYAML

/// `git.bad-commit`: pushes a commit with a wrong port or a wrong image, which Argo CD then deploys.
package struct BadCommit: Action, Component {
    static let keys = ["application"]

    package let target: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let node = try keys.require("application")
        target = try node.string(matching: /[a-z0-9.-]+/, "an Application's name")
        guard components.base != nil else {
            throw node.error("this fault needs a `base`; in your own lab, push a commit with `run`")
        }
    }

    package var summary: String { "bad commit" }

    package var confirmations: [ConfirmProbe] {
        [
            .own("the objects of \(target), from the API server", within: .seconds(60)) { testbed in
                let output = try await testbed.run([GitOps.program, "broken", target], timeout: .seconds(30))
                guard output.exit == 0 else { throw NotYet(noAnswer: output.lastLine) }
                guard let seen = output.stdout.split(separator: "\n").last else {
                    throw NotYet("none of them has the commit's mistake")
                }
                return String(seen)
            }
        ]
    }

    package func perform(in testbed: Testbed) async throws {
        try await testbed.output(of: [GitOps.program, "break", target], timeout: .seconds(120))
    }
}
