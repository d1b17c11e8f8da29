import Basics
import Boundary
import Foundation

/// The folder `.git` that a build finds in its context: one commit with all files, and the tag `v0.0.0`.
///
/// It depends only on those files. The user's own has his history and may have his credentials, and it would make a new
/// image of each commit.
enum StandInRepository {
    private static let script = #"""
        cd "$0"
        git init --quiet --template= --initial-branch=main
        git add --all --force
        git commit --quiet --allow-empty --message=source
        git tag --annotate --message=source v0.0.0
        # The index has the times and the inodes of the files.
        rm -r .git/index .git/logs
        git read-tree HEAD
        """#

    /// Whether a build may see it; otherwise it is not worth its time.
    ///
    /// - Parameters:
    ///   - sources: What the build reads from its context.
    ///   - ignored: The text of its `.dockerignore`.
    static func isSeen(by sources: [String], ignored: String) -> Bool {
        func matches(_ pattern: some StringProtocol) -> Bool { fnmatch(String(pattern), ".git", 0) == 0 }
        let rules = ignored.split(whereSeparator: \.isNewline).map { $0.trimmingCharacters(in: .whitespaces) }
        let isIgnored =
            rules.contains { matches($0.replacing(/^(\*\*|\.)?\/|\/$/, with: "")) }
            && !rules.contains { $0.hasPrefix("!") && $0.contains(/\.git(\/|\*|$)/) }
        return !isIgnored && sources.contains { $0.isEmpty || matches($0.prefix { $0 != "/" }) }
    }

    static func make(in folder: String) async throws {
        var variables = ["GIT_CONFIG_GLOBAL": "/dev/null", "GIT_CONFIG_NOSYSTEM": "1"]
        // Git would pack a large repository in the background.
        variables["GIT_CONFIG_PARAMETERS"] = "'gc.auto=0' 'maintenance.auto=false'"
        for person in ["AUTHOR", "COMMITTER"] {
            variables["GIT_\(person)_NAME"] = "sandbox"
            variables["GIT_\(person)_EMAIL"] = "build@sandbox.invalid"
            variables["GIT_\(person)_DATE"] = "2000-01-01T00:00:00Z"
        }
        let said = try await HostCommand.run(
            ["sh", "-ec", script, folder], environment: variables, deadline: .seconds(600))
        guard said.succeeded else {
            throw DrillError("the build's stand-in for .git cannot be made", lastSeen: said.lastWords)
        }
    }
}
