import DrillManifest
package import Evidence
import Foundation

/// The code for `drillctl gate --run` and `--approve`; these run on the user's machine, which has the signing key.
extension GateCommand {
    /// The options on this command line that cannot be combined with `--run`, such as `--json`.
    ///
    /// `--run` always drills in the current repository, and prints its progress as text.
    package var optionsOnlyForDeciding: [String] {
        let isGiven = [
            "--repository": repository != ".", "--evidence": evidence != nil, "--json": json,
            "--trusted-head": trustedHead != nil,
        ]
        return isGiven.filter(\.value).keys.sorted()
    }

    /// A copy of this command that keeps judging the present commits, whatever the user checks out or fetches.
    package func pinningCommits() throws -> GateCommand {
        let changed = try LabRepositories.find(around: repository, base: base, pinned: nil).changed
        var command = self
        command.pinned = .init(base: changed.base, head: try changed.repository.commit("HEAD"))
        return command
    }

    /// The commit that this command judges, if that is no longer HEAD.
    package var commitLeftBehind: String? {
        guard let head = pinned?.head, head != (try? Repository(around: repository).commit("HEAD")) else {
            return nil
        }
        return head
    }

    /// - Parameter hasSnapshot: Whether the run has copied the working trees, which then no longer matter.
    package func shortfall(signedBy key: SigningKey?, hasSnapshot: Bool = false) throws -> Shortfall {
        try Shortfall.find(in: promotion(isForRun: true), key: key, hasSnapshot: hasSnapshot)
    }

    /// A copy of this command that counts only signed evidence, as in CI.
    package var requiringSignature: GateCommand {
        var command = self
        command.requireSignature = true
        return command
    }

    /// Commits a signed approval of the changed files that have this digest, and returns their paths.
    package func approve(_ digest: String, signedBy key: SigningKey?) throws -> [String] {
        let promotion = try promotion(isForRun: true)
        let approval = try Self.approval(withDigest: digest, in: promotion)
        guard let key, promotion.keysOfBase.contains(key.publicKey) else {
            throw GateError(
                "\(SigningKey.standardPath()) is not a key of \(GateConfiguration.keysFolder) in the base, and only such a key "
                    + "can approve; name one in DRILL_KEY")
        }
        try EvidenceBranch.read(from: promotion.lab.changed.repository)
            .approve(approval.subject, of: approval.files, signedBy: key, trusting: promotion.branchKeys)
        return approval.files
    }

    private static func approval(withDigest digest: String, in promotion: Promotion) throws -> Approval {
        let needed = [promotion.fileApproval, promotion.outcomeApproval].compactMap(\.self)
        if let match = needed.first(where: { $0.digest == digest }) { return match }
        guard let files = needed.first?.files else {
            throw GateError("no file of this change needs a person's approval")
        }
        throw GateError(
            "\(digest) is not the digest of \(files.joined(separator: ", ")); review "
                + "their current contents, and copy the digest from `drillctl gate`")
    }

    /// Sets up git's pre-push hook, so that the next `git push` also sends the evidence branch.
    package func preparePush(isAccepted: Bool) throws {
        let repository = try Repository(around: repository)
        let decision = isAccepted ? "accepted" : "refused"
        try EvidenceBranch.read(from: repository).catchUp()
        let isInVMOfMac = !Settings.current.variables["DRILL_VM_PROJECT", default: ""].isEmpty
        if isInVMOfMac {
            try Self.askMacToSetUpHook(in: repository, decision: decision)
        } else {
            try Self.setUpHook(in: repository, decision: decision)
        }
    }

    /// On a Mac, drillctl runs in a VM that has only a copy of the repository, but the hook belongs in the original.
    private static func askMacToSetUpHook(in repository: Repository, decision: String) throws {
        let folder = URL(filePath: "\(repository.path)/.git/mac")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try Data("\(decision)\n".utf8).write(to: folder.appending(path: "deliver"))
    }

    /// `decision` is `accepted` or `refused`.
    ///
    /// If an accepted change is already pushed, the script adds an empty commit, so that CI checks the change again.
    private static func setUpHook(in repository: Repository, decision: String) throws {
        do throws(Git.Failure) {
            try Git(in: repository.path).runOnTerminal(
                script: "\(Installation.folder)/Scripts/git/prepare-push.sh", [decision])
        } catch {
            throw GateError(
                "git's pre-push hook could not be set up (\(error.said)); push the branch \(EvidenceBranch.name) yourself"
            )
        }
    }
}
