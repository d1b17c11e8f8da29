import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines

/// Installs what this host lacks.
struct Setup: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List what this host lacks, then install it.",
        discussion: """
            Uses sudo to install Debian packages and to set up this user for container machines. In a \
            project it installs what the chosen profile needs; elsewhere, what any profile on containers \
            needs. It prints nothing if nothing is missing.

            Exits 0 when the host is ready, 1 when it is not.

            Examples:
              $ drillctl setup
              $ drillctl setup --provider qemu
            """)

    @Flag(help: "List what is missing, but change nothing.") var check = false
    @OptionGroup var choice: ProfileChoice

    func run() throws {
        let checkout = try? Checkout()
        let isOutside = (checkout?.kind ?? .installation) == .installation && choice.profile == nil
        let profile = isOutside ? nil : try choice.load()
        let provider = try Providers.named(
            choice.settings.provider ?? profile?.defaultProvider ?? "containers")
        let command =
            [
                "bash", "\(Installation.folder)/Scripts/setup.sh", "--installed",
                "--provider=\(provider.name)",
            ] + (profile.map { ["--manifest=\($0.folder)/\(ProfileManifest.fileName)"] } ?? [])
            + (check ? ["--check"] : [])
        // With `execvp`, the script keeps the terminal, where sudo may ask for a password, and the user's proxy variables.
        withArgumentVector(command) { _ = execvp(command[0], $0) }
        throw DrillError("bash could not be started", lastSeen: String(cString: strerror(errno)))
    }
}
