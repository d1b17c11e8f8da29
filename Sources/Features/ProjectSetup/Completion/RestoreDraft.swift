import Basics
import FaultsAndProbes
import JobWatching
import Runbooks
import StrictYAML
import Surveys

/// Drafts a drill that deletes all data of the service that a section restores.
struct RestoreDraft {
    let seen: Observation
    let loss: ServiceLoss
    let contents: LabContents

    /// The claims that the fault deletes; if it deletes any, it also deletes the claims of the restored databases.
    private var claims: [String] {
        let own =
            loss.claims + loss.stores.filter { [.folder, .sqlite].contains($0.store.kind) }.flatMap(\.claims)
        let all = own.allSatisfy(loss.claimsWithBackup.contains) ? [] : own + loss.stores.flatMap(\.claims)
        return all.distinct.filter { !loss.claimsWithBackup.contains($0) }
    }

    private func losesItsFiles(_ data: FoundData) -> Bool {
        data.claims.contains(where: claims.contains)
            || seen.restoration.servers.contains(where: data.isServed)
            || loss.paths.contains { $0.has(data) }
    }

    /// The stores that the fault destroys.
    private var lost: [FoundData] {
        contents.data.filter { losesItsFiles($0) || loss.stores.map(\.name).contains($0.name) }
    }

    private var emptied: [FoundData] {
        loss.stores.filter { !losesItsFiles($0) && !loss.storesWithBackup.map(\.name).contains($0.name) }
    }

    /// What the fault destroys, in words.
    var subjects: [String] {
        loss.paths.inWords + claims.map { "the claim \($0)" }
            + emptied.map { $0.isInServer ? "the database \($0.label)" : $0.label }
    }

    /// The commands that stop the services and delete the files.
    var deletions: [LabCommand] { loss.paths.deletions(stopping: seen.started.map(contents.service)) }

    /// - Parameters:
    ///   - backup: The YAML lines of the case's `backup` key.
    ///   - stores: The names of the manifest's stores.
    func drill(following title: String, backup: [String], stores: [String], onBase: Bool) -> DraftedDrill {
        let faults =
            emptied.map { seen.worksAfterDrop && $0.isInServer ? $0.drop : $0.deletion }
            + (claims.isEmpty ? [] : ["{use: claim.delete, claim: \(YAMLText.list(claims))}"])
            + deletions.map(\.yaml)
        // A service that keeps running may recreate its other files at once, so then confirm only the restored ones.
        let missed = seen.started.isEmpty ? loss.restored : loss.paths
        let keys =
            backup + DraftedDrill.key("inject", faults, because: reason)
            + DraftedDrill.key("confirm", missed.absences.map(\.yaml), because: "No file with data is left.")
        let isOfPostgres = claims.isEmpty && lost.contains { $0.store.kind == .postgres }
        let usual = !claims.isEmpty ? "ClaimLoss" : lost.contains(where: \.isInServer) ? "DatabaseDrop" : nil
        return DraftedDrill(
            name: (onBase ? usual : nil) ?? ProjectDraft.drill(titled: title), section: title,
            caseName: "data deleted", keys: keys,
            classes: "storage, " + (isOfPostgres ? "postgres, " : "") + (onBase ? "gitops, " : "")
                + "recovery"
        ).losing(lost.map(\.name).filter(stores.contains))
    }

    private var reason: String {
        let whose =
            loss.services.isEmpty
            ? "in the places that the section restores" : "for \(loss.services.sorted().inWords)"
        let isOnlyDatabase =
            loss.paths.isEmpty && claims.isEmpty && seen.restoresOnlyDatabases && loss.services.isEmpty
        let isAll = loss.storesWithBackup.isEmpty && loss.claimsWithBackup.isEmpty
        return [
            isOnlyDatabase || !isAll
                ? "The section restores \(subjects.inWords)."
                : "This is all data that was found \(whose): \(subjects.inWords).",
            seen.readBackups.isEmpty ? nil : "The backup that the section reads stays.",
            loss.spared.isEmpty ? nil : "Another section restores \(loss.spared.inWords), which stays.",
        ].compactMap(\.self).joined(separator: " ")
    }
}
