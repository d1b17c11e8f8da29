import ArgumentParser
import Basics
import Machines

/// Removes what dead runs left behind.
struct Reap: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Clean up after crashed runs.",
        discussion: """
            A sandbox stops when its owner process dies, but its folder remains. This command removes such \
            folders, and the temporary folders of killed commands. Every start does the same automatically. \
            Nothing of a command that still runs is touched.

            Exits 0 when nothing is left, 1 when something could not be removed.

            Example:
              $ drillctl reap
            """)

    func run() async throws {
        let report = try await Reaper(runs: try RunFolders.open()).reap()
        let temporary = TemporaryFolder.leftovers
        let lines =
            [report.message].compactMap(\.self) + temporary.removed.map { "removed \($0)" }
            + temporary.left.map { "could not remove \($0)" }
        print(lines.isEmpty ? "nothing was left behind" : lines.joined(separator: "\n"))
        if !report.left.isEmpty || !temporary.left.isEmpty { throw ExitStatus.no }
    }
}
