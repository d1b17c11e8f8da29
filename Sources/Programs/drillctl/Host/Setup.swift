import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import HostDoctor
import Machines
import Subprocess
import SystemPackage

/// Installs what this host lacks.
struct Setup: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List what this host lacks, then install it.",
        discussion: """
            Uses sudo to install Debian packages and to set up this user for container machines. In a \
            project it installs what the chosen profile needs; elsewhere, what any profile on containers \
            needs. It also checks that each tool of the profile exists for this processor. It prints \
            nothing if nothing is missing.

            Exits 0 when the host is ready, 1 when it is not.

            Examples:
              $ drillctl setup
              $ drillctl setup --provider qemu
            """)

    @Flag(help: "List what is missing, but change nothing.") var check = false
    @OptionGroup var choice: ProfileChoice

    func run() async throws {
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
        // The script keeps the terminal, where sudo may ask for a password, and the user's proxy variables.
        let script = try await Subprocess.run(
            .name("env"), arguments: Arguments(command),
            output: .fileDescriptor(.standardOutput, closeAfterSpawningProcess: false),
            error: .fileDescriptor(.standardError, closeAfterSpawningProcess: false))
        guard script.terminationStatus.isSuccess else { throw ExitStatus.no }
        if profile != nil { try await checkWhatCannotBeInstalled() }
    }

    private func checkWhatCannotBeInstalled() async throws {
        let lab = try choice.environment()
        let missing = await HostReport.lacks(
            for: lab.profile, on: lab.provider, needsKVM: lab.needsKVM, cache: lab.cache, runs: lab.runs)
        for check in missing {
            tell("\(check.name): \(check.seen)" + (check.remedy.map { "; next: \($0)" } ?? ""))
        }
        if !missing.isEmpty { throw ExitStatus.no }
    }
}
