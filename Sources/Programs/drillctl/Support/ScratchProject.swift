import Basics
import Boundary
import DrillManifest
import Foundation
import Subprocess

#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// A copy of a project to edit: its files as they are now, as the only commit of a new repository.
struct ScratchProject {
    let checkout: Checkout
    private let temporary: TemporaryFolder
    private var folder: String { temporary.path }

    init(copying project: Checkout) async throws {
        let files = FileManager.default
        temporary = try TemporaryFolder()
        let folder = temporary.path
        let copy = "\(folder)/project"
        do {
            if project.kind == .installation {
                try files.copyItem(atPath: project.path, toPath: copy)
            } else {
                // Unlike a sandbox's copy, this one keeps encrypted files unchanged, so it has the original's checkpoint.
                for path in try WorkingTree(of: project.path).paths {
                    let place = URL(filePath: "\(copy)/\(path)")
                    try files.createDirectory(
                        at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
                    try files.copyItem(atPath: "\(project.path)/\(path)", toPath: place.path)
                }
            }
            // The clean environment keeps the user's git hooks, templates and signing settings out of this commit.
            let commit = """
                cd "$0" && git init --quiet && git add --all --force &&
                git -c user.name=drillctl -c user.email=drillctl@sandbox.invalid commit --quiet --message Base
                """
            let result = try await HostCommand.run(
                ["/bin/sh", "-c", commit, copy], environment: ["HOME": folder], deadline: .seconds(300))
            guard result.succeeded else {
                throw DrillError("the project's copy could not be committed", lastSeen: result.lastWords)
            }
        } catch {
            temporary.remove()
            throw error
        }
        checkout = Checkout(path: copy)
    }

    /// Links the clones that lie beside the original next to the copy, and copies the git-ignored files `ignored` into it.
    func link(_ clones: [ProfileFiles.Clone], and ignored: [String], of original: Checkout) throws {
        let files = FileManager.default
        for clone in clones where clone.seed.from == "../\(clone.seed.name)" {
            try files.createSymbolicLink(
                atPath: "\(folder)/\(clone.seed.name)", withDestinationPath: clone.tree.folder)
        }
        for path in ignored {
            let place = URL(filePath: "\(checkout.path)/\(original.relativePath(of: path))")
            try files.createDirectory(
                at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
            try files.copyItem(atPath: path, toPath: place.path)
        }
    }

    /// Runs a program with this copy as its project; the evidence goes into the copy's temporary folder.
    ///
    /// - Throws: ``DrillError`` with the program's last lines if it fails.
    func run(_ program: String, _ arguments: String...) async throws {
        var options = PlatformOptions()
        // In its own session, the program gets Ctrl-C only once, through this process, and has time to end its sandbox.
        options.createSession = true
        options.teardownSequence = [.gracefulShutDown(allowedDurationToNextStep: .seconds(60))]
        let ended = try await Subprocess.run(
            .path(FilePath(program)), arguments: Arguments(arguments),
            // With CI set, `apply` leaves no spare lab running.
            environment: .inherit.updating([
                "CI": "true",
                "DRILL_ROOT": checkout.path, "DRILL_EVIDENCE": "\(folder)/evidence", "KEEP": nil,
            ]), platformOptions: options, output: .discarded, error: .string(limit: 1 << 22))
        guard ended.terminationStatus.isSuccess else {
            let last = ended.standardError.split(whereSeparator: \.isNewline).suffix(3)
            throw DrillError(
                "`drillctl \(arguments.joined(separator: " "))` did not pass",
                lastSeen: last.joined(separator: " "))
        }
    }

    func remove() { temporary.remove() }
}
