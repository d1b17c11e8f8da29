import Boundary
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

@Suite struct OperatorHomeTests {
    /// The files that are kept of a home in which a kubeconfig and a file of `~/lab` are new.
    private func kept(after mounting: String) async throws -> String {
        let script = """
            mount -t tmpfs tmpfs /mnt
            export HOME=/mnt/home
            mkdir -p ~/lab ~/.kube
            touch -d yesterday ~/.filled
            touch ~/lab/notes ~/.kube/config
            \(mounting)
            "$@"
            cd /mnt/kept; find . -type f ! -name .filled | sort
            """
        let said = try await HostCommand.run(
            ["unshare", "--map-root-user", "--mount", "sh", "-ec", script, "sh"]
                + OperatorHome.keeping(in: "/mnt/kept"), deadline: .seconds(60))
        try #require(said.succeeded, "\(said.errorText)")
        return said.text
    }

    @Test func aFileThatIsSavedInTheMountedProfileIsNotKept() async throws {
        #expect(try await kept(after: "mount --bind -o ro ~/lab ~/lab") == "./.kube/config\n")
    }

    @Test func whatPlaysWriteIntoTheirCopyOfTheRepositoryIsKept() async throws {
        #expect(try await kept(after: "") == "./.kube/config\n./lab/notes\n")
    }
}
