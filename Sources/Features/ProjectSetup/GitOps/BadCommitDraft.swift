import Basics
import FaultsAndProbes
import JobWatching
import Provisioning
import Runbooks

/// The drill for a section that reverts a commit.
struct BadCommitDraft: Sendable {
    /// The Applications that a commit can break, the best first, each with the path in its repository's URL.
    let applications: [(name: String, repository: String)]

    /// Nil if there is nothing to break.
    func drill(following section: Section) -> DraftedDrill? {
        let script = section.script.lowercased()
        let words = Set(script.split { !$0.isLetter && !$0.isNumber && $0 != "-" }.map(String.init))
        func likelihood(_ one: (name: String, repository: String)) -> Int {
            let isCloned = script.has(one.repository) && words.contains(one.repository.fileName)
            return (isCloned ? 2 : 0) + (words.contains(one.name) ? 1 : 0)
        }
        guard let chosen = applications.max(by: { likelihood($0) < likelihood($1) }) else { return nil }
        return DraftedDrill(
            name: "BadCommit", section: section.title, caseName: "a commit breaks \(chosen.name)",
            keys: DraftedDrill.key(
                "inject", ["{use: git.bad-commit, application: \(chosen.name)}"],
                because: "The section reverts a commit. This one goes to \(chosen.repository)."),
            classes: "gitops, recovery")
    }
}

extension BadCommitDraft {
    init(in lab: LabAccess) async throws {
        applications = try await lab.lines(of: LabCommand("\(GitOps.program) breakable")).compactMap {
            $0.wholeMatch(of: /(\S+) (\S+)/).map { (String($0.1), String($0.2)) }
        }
    }
}
