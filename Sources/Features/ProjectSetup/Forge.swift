import DrillManifest
import Foundation

/// The git server that a repository is pushed to, guessed from the remote's URL without contacting the server.
struct Forge {
    /// `GitHub` or `Gitea`.
    let name: String
    /// The repository on the server, as `owner/name`.
    let path: String
    /// The branch that changes are merged into.
    let branch: String

    /// The repository's workflow folders that this kind of server supports; the server reads only the first.
    let workflowFolders: [String]

    /// The path at which the server looks for the gate's workflow.
    var workflow: String { (workflowFolders.first ?? ".\(name.lowercased())/workflows") + "/gate.yml" }

    /// A warning if the gate's workflow is alone in its folder, and so hides the workflows of another folder.
    func warningOfHiddenWorkflows(in repository: String) -> String? {
        guard workflowFolders.count > 1,
            (try? FileManager.default.contentsOfDirectory(atPath: "\(repository)/\(workflowFolders[0])")) == [
                "gate.yml"
            ]
        else { return nil }
        return
            "\(workflow) switches off the workflows in \(workflowFolders[1]), because \(name) reads only one folder; move it there"
    }

    /// Finds the forge of a repository; nil if it has no remote, or one on GitLab or Bitbucket.
    ///
    /// A Gitea server cannot be recognized by its URL, so every unknown server counts as Gitea.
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
