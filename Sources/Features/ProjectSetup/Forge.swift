import DrillManifest
import Foundation

/// The server that a repository is pushed to, as far as its remote's URL tells; it is never asked.
struct Forge {
    /// `GitHub` or `Gitea`.
    let name: String
    /// The repository's owner and name there.
    let path: String
    /// The branch that changes are merged into.
    let branch: String

    /// The repository's folders of workflows that it knows, of which it reads only the first.
    let workflowFolders: [String]

    /// Where it looks for the gate's workflow.
    var workflow: String { (workflowFolders.first ?? ".\(name.lowercased())/workflows") + "/gate.yml" }

    /// That of a repository; nil if it has no remote, or one of another kind.
    ///
    /// Nothing in the URL of a Gitea says what it is, so every server that is not known to be another counts as one.
    init?(of folder: String) {
        guard let branches = try? Branches(in: folder), let url = branches.remoteURL,
            let found = url.wholeMatch(of: /(.*)[:\/]([\w.-]+\/[\w.-]+?)(?:\.git)?\/?/),
            !["gitlab", "bitbucket"].contains(where: { found.1.lowercased().contains($0) })
        else { return nil }
        name = found.1.lowercased().contains("github") ? "GitHub" : "Gitea"
        path = String(found.2)
        branch = branches.nameOfBase
        workflowFolders = (name == "GitHub" ? ["github"] : ["forgejo", "gitea", "github"]).map {
            ".\($0)/workflows"
        }
        .filter {
            (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/\($0)"))?.isEmpty == false
        }
    }
}
