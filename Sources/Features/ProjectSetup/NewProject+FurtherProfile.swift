import Boundary
import DrillManifest
import Foundation
import Machines
import Runbooks

extension NewProject {
    /// Adds this profile to the map and the gate of a project that has other profiles, and returns the edited files.
    ///
    /// - Parameter draft: The map that the profile would have alone.
    func joinOtherProfiles(with draft: String, hasPlays: Bool) throws -> [String] {
        let map = "RECOVERY_MAP.md"
        let policy = ".gate/policy.yml"
        let rules = ".gate/rules.yml"
        func path(_ file: String) -> String { "\(tree.folder)/\(file)" }
        guard let known = try? RecoveryMap(contentsOf: path(map)),
            var edit = try? ProjectEdit(ofProfile: name, manifestFile: path(policy), mapFile: path(map)),
            let checked = try? edit.names(under: "checks") ?? [],
            case let profiles = checked + known.rows.map(\.profile) + known.waivers.map(\.profile),
            !profiles.isEmpty, !profiles.contains(name)
        else { return [] }
        try edit.add(linesOf: draft)
        try edit.add(GateDraft.checks(of: name, hasPlays: hasPlays), under: "checks")
        var edited = try edit.save().map { String($0.dropFirst(tree.folder.count + 1)) }

        let ownClass = "classes: [\(hasPlays ? "ansible" : "gitops")]\n    why: what production is made from"
        if let old = HostFiles.text(path(rules)), !old.contains(ownClass),
            case let new = GateDraft.rulesForBothLabs(from: old), new != old
        {
            try HostFiles.write(new, to: path(rules))
            edited.append(rules)
        }
        return edited
    }
}
