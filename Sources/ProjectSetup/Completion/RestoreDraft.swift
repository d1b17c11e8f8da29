import DrillComponents
import Evidence
import Runbooks
import Surveys

/// The loss of what a section was seen to put back, as a drill.
struct RestoreDraft {
    let restoration: Restoration
    /// The stores that went back to the state of a backup.
    let rolledBack: [FoundData]
    /// Whether the section works only if their databases do not exist.
    let dropsDatabases: Bool
    let contents: LabContents

    /// Beside a lost claim, a database that the section restores loses its claim too.
    private var claims: [String] {
        let own = restoration.claims + rolledBack.filter { $0.store.kind == .folder }.flatMap(\.claims)
        return own.isEmpty ? [] : (own + rolledBack.flatMap(\.claims)).distinct
    }

    private func losesItsFiles(_ data: FoundData) -> Bool {
        data.claims.contains(where: claims.contains) || restoration.servers.contains(where: data.isServed)
            || restoration.paths.contains {
                $0.machine == data.store.machine
                    && "\(data.store.settings["path"] ?? "")/".hasPrefix("\($0.name)/")
            }
    }

    /// The stores that the fault destroys.
    var lost: [FoundData] {
        contents.data.filter { losesItsFiles($0) || rolledBack.map(\.name).contains($0.name) }
    }

    /// What the fault destroys, in words; empty if the section has put nothing back.
    var subjects: [String] {
        (restoration.paths.count > 3
            ? restoration.paths.map { "files in /\($0.name.parent)" }.distinct
            : restoration.paths.map(\.name))
            + claims.map { "the claim \($0)" }
            + rolledBack.filter { !losesItsFiles($0) }.map(\.label)
    }

    /// The drill.
    ///
    /// - Parameters:
    ///   - backups: The jobs that the section needs, each with the sentence that says why.
    ///   - stores: The names of the manifest's stores.
    func drill(
        following title: String, backups: [(yaml: String, why: String)], stores: [String], onBase: Bool
    ) -> DraftedDrill {
        let faults =
            rolledBack.filter { !losesItsFiles($0) }.map {
                dropsDatabases && $0.isInServer ? $0.drop : $0.deletion
            }
            + (claims.isEmpty ? [] : ["{use: claim.delete, claim: \(ProjectDraft.list(claims))}"])
            + deletions.map(\.yaml)
        let stopped = stopped.isEmpty ? "" : ", and starts \(stopped.map(\.name).inWords)"
        let allowed = lost.map(\.name).filter(stores.contains)
        let keys =
            Self.key(
                "backup", backups.map(\.yaml), because: backups.map(\.why).distinct.joined(separator: " "))
            + Self.key("inject", faults, because: "The section restores \(subjects.inWords)\(stopped).")
            + Self.key(
                "confirm", machines.map { absence(on: $0).yaml }, because: "No file with data is left.")
            + Self.key(
                "allowedLoss", allowed.isEmpty ? [] : [ProjectDraft.list(allowed)],
                because:
                    "Writes since the backup are lost. Put the time between your backups into RECOVERY_MAP.md."
            )
        let isOfPostgres = claims.isEmpty && lost.contains { $0.store.kind == .postgres }
        let usual = !claims.isEmpty ? "ClaimLoss" : lost.contains(where: \.isInServer) ? "DatabaseDrop" : nil
        return DraftedDrill(
            name: (onBase ? usual : nil) ?? ProjectDraft.drill(titled: title), section: title,
            caseName: "data deleted", keys: keys,
            classes: "storage, " + (isOfPostgres ? "postgres, " : "") + (onBase ? "gitops, " : "")
                + "recovery",
            lossBudget: allowed.isEmpty ? "0 writes" : "24 h")
    }

    private var machines: [String] { restoration.paths.map(\.machine).distinct }

    /// The commands that stop the services and delete the files.
    var deletions: [LabCommand] { machines.map(deletion) }

    private var stopped: [FoundService] {
        restoration.restarted.filter { machines.contains($0.place) }.map { item in
            contents.services.first { $0.name == item.name && $0.machine == item.place }
                ?? FoundService(unit: item.name, on: item.place)
        }.filter { !$0.isStock }
    }

    /// A folder itself stays, since it may be a mount point.
    private func deletion(on machine: String) -> LabCommand {
        let paths = restoration.paths.filter { $0.machine == machine }
        let (folders, files) = (
            Self.words(paths.filter(\.isFolder)), Self.words(paths.filter { !$0.isFolder })
        )
        let commands =
            stopped.filter { $0.machine == machine }.map(\.stop.script)
            + (files.isEmpty ? [] : ["rm -f \(files)"])
            + (folders.isEmpty ? [] : ["find \(folders) -mindepth 1 -delete"])
        return LabCommand(commands.joined(separator: "; "), on: machine)
    }

    private func absence(on machine: String) -> LabCommand {
        let paths = Self.words(restoration.paths.filter { $0.machine == machine })
        return LabCommand(#"test -z "$(find \#(paths) -type f -size +0 2>/dev/null)""#, on: machine)
    }

    private static func words(_ paths: [Restoration.Path]) -> String {
        paths.map(\.name.asShellWord).joined(separator: " ")
    }

    private static func key(_ name: String, _ values: [String], because reason: String) -> [String] {
        guard let first = values.first else { return [] }
        return ["# \(reason.withoutControls)"]
            + (values.count == 1 ? ["\(name): \(first)"] : ["\(name):"] + values.map { "  - \($0)" })
    }
}
