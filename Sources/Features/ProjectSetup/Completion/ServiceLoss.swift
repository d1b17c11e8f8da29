import Basics
import FaultsAndProbes
import JobWatching
import Provisioning
import Surveys

/// All data of the services that a section restores.
///
/// The section decides which services these are, but their data also includes files that the section does not restore.
struct ServiceLoss {
    /// The services that the section restarts, or else those whose data it restores.
    private(set) var services: Set<String> = []
    /// The paths that the section restored, except those of another service that has its own section.
    private(set) var restored: [Restoration.Path] = []
    /// The other files of these services, and the remaining files of each folder in which the section restores files.
    private(set) var further: [Restoration.Path] = []
    private(set) var claims: [String] = []
    /// The stores that are emptied.
    private(set) var stores: [FoundData] = []
    /// Data of these services that is not deleted, because another section restores it.
    private(set) var spared: [String] = []
    /// The claims and the folder stores that must stay, because the section reads its backup from them.
    private(set) var claimsWithBackup: Set<String> = [], storesWithBackup: [FoundData] = []

    /// The data and the services that all other sections restore.
    struct Others {
        var restored = Targets()
        var services: Set<String> = []
    }

    init(of seen: Observation, in data: LabData, stores all: [FoundData], others: Others) {
        let own = seen.targets
        let elsewhere = others.restored
        let putBack = data.files.filter(own.has)
        services = Self.services(meantBy: seen, putBack: putBack, in: data)
        let isForeign = { [services] (file: LabFile) in
            !file.services.isEmpty && file.services.isDisjoint(with: services)
        }
        let intruded =
            services.isEmpty
            ? []
            : putBack.filter {
                isForeign($0) && (elsewhere.has($0) || !others.services.isDisjoint(with: $0.services))
            }
        restored = seen.restoration.paths.filter { path in
            let count = intruded.count(where: path.has)
            return count == 0 || count < putBack.count(where: path.has)
        }
        let roots = Set(
            putBack.filter { file in file.server == nil && restored.contains { $0.has(file) } }.map(\.root.id)
        )
        let rest = data.files.filter { file in
            // /opt and /home also hold programs and personal files, so a file there is not deleted just for being nearby.
            let isMixed = file.root.isPeripheral && ["/opt", "/home"].contains(where: file.path.isAt)
            let isBeside = roots.contains(file.root.id) && !isMixed && file.services.isEmpty
            return !own.has(file) && (isBeside || !file.services.isDisjoint(with: services))
        }
        spared =
            data.paths(around: rest.filter(elsewhere.has)).map {
                $0.claim.map { "the claim \($0)" } ?? $0.path
            }.distinct
        stores = seen.rolledBack.filter { store in
            !seen.restoration.paths.contains { !restored.contains($0) && $0.has(store) }
        }
        add(rest.filter { !elsewhere.has($0) }, of: data, stores: all, seen: seen, elsewhere: elsewhere)
        spare(seen.readBackups, in: data)
    }

    private mutating func spare(_ backups: [(machine: String, path: String)], in data: LabData) {
        func holdsBackup(_ folder: String, on machine: String?) -> Bool {
            backups.contains { $0.machine == machine && $0.path.isAt(folder) }
        }
        claimsWithBackup = Set(
            data.files.filter { holdsBackup($0.root.path, on: $0.machine) }.compactMap(\.claim))
        claims.removeAll(where: claimsWithBackup.contains)
        restored.removeAll { holdsBackup($0.name, on: $0.machine) }
        further.removeAll { holdsBackup($0.name, on: $0.machine) }
        let folders = stores.filter { $0.store.kind == .folder }
        storesWithBackup = folders.filter { [claimsWithBackup] one in
            !claimsWithBackup.isDisjoint(with: one.claims)
                || one.store.settings["path"].map { holdsBackup($0, on: one.store.machine) } == true
        }
    }

    private static func services(meantBy seen: Observation, putBack: [LabFile], in data: LabData) -> Set<
        String
    > {
        let started = Set(seen.started.map(\.service)).intersection(data.files.flatMap(\.services))
        guard started.isEmpty else { return started }
        // A database server in a unit may serve many services, but one in a container belongs to its Compose project.
        let databases = data.parts.filter { part in
            seen.rolledBack.contains { $0.store.settings["container"] != nil && $0.is(part) }
        }
        let owners = (putBack + databases.flatMap(\.files)).map(\.services)
        return owners.dropFirst().reduce(owners.first ?? []) { $0.intersection($1) }
    }

    /// Adds the remaining data to the loss; a server whose files the section does not replace loses only its databases.
    private mutating func add(
        _ rest: [LabFile], of data: LabData, stores all: [FoundData], seen: Observation, elsewhere: Targets
    ) {
        var files = rest.filter { $0.server == nil }
        for part in data.parts
        where rest.contains(where: { $0.server != nil && $0.server == part.server?.label }) {
            guard let store = all.first(where: { $0.is(part) }) else {
                if part.database == nil, !seen.started.isEmpty {
                    files += rest.filter { $0.server == part.server?.label }
                }
                continue
            }
            guard !stores.contains(where: { $0.name == store.name }) else { continue }
            if elsewhere.touches(part) { spared.append(store.label) } else { stores.append(store) }
        }
        further = data.paths(around: files.filter { $0.claim == nil }).map(Restoration.Path.init)
        claims = (seen.claims + (seen.restoresOnlyDatabases ? [] : files.compactMap(\.claim))).distinct
    }

    /// All files and folders, each once.
    var paths: [Restoration.Path] {
        let all = (restored + further).distinct
        return all.filter { one in
            !all.contains { $0 != one && $0.machine == one.machine && one.name.isAt($0.name) }
        }
    }
}

extension Restoration.Path {
    func has(_ file: LabFile) -> Bool { file.machine == machine && file.path.isAt(name) }

    func has(_ data: FoundData) -> Bool {
        data.store.machine == machine && data.store.settings["path"]?.isAt(name) == true
    }
}

extension [Restoration.Path] {
    var machines: [String] { map(\.machine).distinct }

    /// For each machine, the command that stops the services and deletes these paths.
    ///
    /// A folder itself stays, since it may be a mount point.
    func deletions(stopping services: [FoundService]) -> [LabCommand] {
        machines.map { machine in
            let folders = filter(\.isFolder).words(on: machine)
            let files = filter { !$0.isFolder }.words(on: machine)
            let commands =
                services.filter { $0.machine == machine }.map(\.stop.script)
                + (files.isEmpty ? [] : ["rm -f \(files)"])
                + (folders.isEmpty ? [] : ["find \(folders) -mindepth 1 -delete"])
            return LabCommand(commands.joined(separator: "; "), on: machine)
        }
    }

    /// For each machine, the command that succeeds if these paths hold no data any more.
    var absences: [LabCommand] {
        machines.map {
            LabCommand(#"test -z "$(find \#(words(on: $0)) -type f -size +0 2>/dev/null)""#, on: $0)
        }
    }

    var inWords: [String] { count > 3 ? map { "files in /\($0.name.parent)" }.distinct : map(\.name) }

    private func words(on machine: String) -> String {
        filter { $0.machine == machine }.map(\.name.asShellWord).joined(separator: " ")
    }
}
