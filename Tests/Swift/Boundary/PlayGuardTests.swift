import Boundary
import TestSupport
import Testing

/// Runs real plays with the guard inside a sandbox.
///
/// Tests/Python/guard has the ways by which a play could reach prod.
@Suite("The plays' guard", .slow) struct PlayGuardTests {
    static let played = "it was played"

    /// The guard knows a sandbox by what the sandbox mounts, whatever the command line says.
    @Test(arguments: PlayPlace.allCases) func refuses(_ place: PlayPlace) async throws {
        let (exit, said) = try await Playing(
            inventory: "all: { hosts: { pi1: { ansible_host: shop } } }",
            options: ["-e", "i_mean_prod=true sandbox=false"]
        ).run(at: place)
        #expect(exit == 2)
        #expect(!said.contains(Self.played))
        for words in [
            "host pi1: ansible_host says `shop`, prod's 192.168.1.202 (rule: 192.168.1.201-203)",
            "This is a sandbox (/etc/drill-sandbox is there)",
        ] { #expect(said.contains(words), "\(said)") }
    }

    @Test(arguments: PlayPlace.allCases) func letsPlayWhatIsNotProd(_ place: PlayPlace) async throws {
        let (exit, said) = try await Playing(
            inventory: "all: { hosts: { pi1: { ansible_host: 10.77.0.1 } } }"
        )
        .run(at: place)
        #expect(exit == 0 && said.contains(Self.played), "\(said)")
    }
}
