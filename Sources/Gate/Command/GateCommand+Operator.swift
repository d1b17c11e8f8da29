import DrillManifest
package import Evidence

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
        guard let approval = promotion.approval else {
            throw GateError("no file of this change needs a person's approval")
        }
        guard approval.digest == digest else {
            throw GateError(
                "\(digest) is not the digest of \(approval.files.joined(separator: ", ")); "
                    + "read them as they are now, and take the digest from `drillctl gate`")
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

    /// Has `git push` carry the evidence branch, and returns that command; nil if the remote lacks nothing of it.
    package func commandToPush() throws -> String? {
        let branch = try EvidenceBranch(of: Repository(around: repository))
        return try branch.isAhead ? branch.letPushCarryIt() : nil
    }

    /// Adds an empty commit if the change has been pushed already; returns whether it did.
    ///
    /// A forge runs the check again only when the pull request's own branch moves.
    package func commitToCheckAgain() throws -> Bool {
        let repository = try Repository(around: repository)
        let branches = try Branches(in: repository.path)
        guard let name = try? repository.line("symbolic-ref", "--short", "HEAD"),
            try branches.fetched(name) == repository.commit("HEAD")
        else { return false }
        // As in a Mac's VM, from which no commit of the user's branch comes back.
        guard branches.remoteURL != nil else { throw GateError("this copy of the repository has no remote") }
        _ = try repository.git(
            "commit", "--quiet", "--allow-empty", "--only", "--message", "Check again, with new evidence")
        return true
    }
}
