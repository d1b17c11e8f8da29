import DrillManifest
package import Evidence
import Foundation

/// The parts of `drillctl gate --run` and `--approve`, which run on the machine that has the signing key.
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

    /// Finds out which verdicts the change still needs.
    package func shortfall(signedBy key: SigningKey?) throws -> Shortfall {
        try Shortfall.find(in: promotion(isForRun: true), key: key)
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
        let approvals = [promotion.fileApproval, promotion.outcomeApproval].compactMap(\.self)
        // If no approval has this digest, the first one is taken, so that the next error can name its files.
        guard let approval = approvals.first(where: { $0.digest == digest }) ?? approvals.first else {
            throw GateError("no file of this change needs a person's approval")
        }
        guard approval.digest == digest else {
            throw GateError(
                "\(digest) is not the digest of \(approval.files.joined(separator: ", ")); review "
                    + "their current contents, and copy the digest from `drillctl gate`")
        }
        guard let key, promotion.keysOfBase.contains(key.publicKey) else {
            throw GateError(
                "\(SigningKey.standardPath()) is not a key of \(GateConfiguration.keysFolder) in the base, and only such a key "
                    + "can approve; name one in DRILL_KEY")
        }
        try EvidenceBranch.read(from: promotion.lab.changed.repository)
            .approve(approval.subject, of: approval.files, signedBy: key, trusting: promotion.branchKeys)
        return approval.files
    }

    /// Sets up git's pre-push hook, so that the next `git push` also sends the evidence branch.
    package func preparePush(isAccepted: Bool) throws {
        let repository = try Repository(around: repository)
        let decision = isAccepted ? "accepted" : "refused"
        try EvidenceBranch.read(from: repository).catchUp()
        // On a Mac, drillctl runs in a VM that has only a copy of the repository. The hook belongs in the original. So
        // the VM writes a file that asks the Mac to set up the hook.
        guard Settings.current.variables["DRILL_VM_PROJECT", default: ""].isEmpty else {
            let folder = URL(filePath: "\(repository.path)/.git/mac")
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            return try Data("\(decision)\n".utf8).write(to: folder.appending(path: "deliver"))
        }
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
