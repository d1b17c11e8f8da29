import DrillManifest
package import Evidence
import Foundation

/// What `drillctl gate` can do beyond deciding, on the machine that has the key.
extension GateCommand {
    /// The options that were given and that `--run` cannot follow, since it drills here and prints as it goes.
    package var optionsOnlyForDeciding: [String] {
        [
            "--repository": repository != ".", "--evidence": evidence != nil, "--json": json,
            "--trusted-head": trustedHead != nil,
        ].filter(\.value).keys.sorted()
    }

    /// What the evidence folder lacks.
    package func shortfall(signedBy key: SigningKey?) throws -> Shortfall {
        try Shortfall(of: promotion(isForRun: true), key: key)
    }

    /// The same command as CI runs it.
    package var requiringSignature: GateCommand {
        var command = self
        command.requireSignature = true
        return command
    }

    /// Signs that a person has approved the changed files with a digest, and returns their paths.
    package func approve(_ digest: String, signedBy key: SigningKey?) throws -> [String] {
        let promotion = try promotion(isForRun: true)
        let approvals = [promotion.approval, promotion.outcomeApproval].compactMap(\.self)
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
        try EvidenceBranch(of: promotion.lab.changed.repository)
            .approve(approval.subject, of: approval.files, signedBy: key, trusting: promotion.sealers)
        return approval.files
    }

    /// Has the next `git push` carry the evidence branch, and tells the user what was changed for that.
    package func preparePush(isAccepted: Bool) throws {
        let repository = try Repository(around: repository)
        let decision = isAccepted ? "accepted" : "refused"
        try EvidenceBranch(of: repository).catchUp()
        // In a Mac's VM this repository is a copy, so the wrapper runs the script in the real one.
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
