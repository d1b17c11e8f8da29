import ArgumentParser
import Machines

/// Removes what dead runs left behind.
struct Reap: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Clean up after crashed runs.",
        discussion: """
            A sandbox stops when its owner process dies, but its folder remains. This command removes such \
            folders. Every start does the same automatically. Sandboxes whose owner is still running are not \
            touched.

            Exits 0 when nothing is left, 1 when something could not be removed.

            Example:
              $ drillctl reap
            """)

    func run() async throws {
        let report = try await Reaper(runs: try RunFolders.open()).reap()
        print(report.message ?? "nothing was left behind")
        if !report.left.isEmpty { throw ExitStatus.no }
    }
}
