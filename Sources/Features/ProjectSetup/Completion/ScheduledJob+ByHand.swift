import Boundary
import DrillLab
import DrillManifest
import JobWatching
import Provisioning
import Runbooks

extension ScheduledJob {
    /// The backups that a person runs: sections or playbooks named like a backup; a trial shows whether a restore needs one.
    static func byHand(among sections: [Section], of profile: Profile) -> [ScheduledJob] {
        let own = sections.filter { isNamedLikeABackup($0.title) }
        guard own.isEmpty, let tree = profile.manifest.files.tree, !profile.inventories.isEmpty else {
            return own.map(ScheduledJob.init)
        }
        let text = { (path: String) in HostFiles.text("\(tree.folder)/\(path)") ?? "" }
        let built = profile.playbookArguments.compactMap(\.last)
        let playbooks = tree.paths.filter { path in
            path.fileName.contains(/(^|[_-])backup([_-].*)?\.ya?ml$/)
                && !RunbookChoice.isAboutRecovery(path.fileName)
                && text(path).contains(/(?m)^[ -]+hosts:/)
                && !built.contains { $0 == path || text($0).has(path.fileName) }
        }
        return playbooks.map { $0.hasPrefix("-") ? "./\($0)" : $0 }
            .map { ScheduledJob(LabCommand("ansible-playbook \($0.asShellWord)")) }
    }

    /// True for "Take a backup" and "Back up the notes", but false for "The backup has failed".
    static func isNamedLikeABackup(_ title: String) -> Bool {
        let form =
            /[\d. ]*(how to )?((tak|mak|creat|run|manual|faire)\w* .*)?(back(ing)? ?ups?|snapshots?|dumps?|sauvegarder?)( (the|a|all|of|by|now|la|le|les)\b.*)?:?/
        return !RunbookChoice.isAboutRecovery(title) && title.lowercased().wholeMatch(of: form) != nil
    }
}
