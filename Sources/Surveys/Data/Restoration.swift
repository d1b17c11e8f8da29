/// The data that a section has restored when it ran just after a backup.
package struct Restoration: Sendable {
    /// A file, or all that is in a folder.
    package struct Path: Sendable, Hashable {
        package let machine: String, name: String, isFolder: Bool
    }

    /// The units and containers that it has started again.
    package let restarted: [LabSurvey.Item]
    /// The servers of which it has replaced files; ``paths`` has all their data.
    package let servers: [LabSurvey.Item]
    package private(set) var paths: [Path] = []
    /// The claims in which it has replaced files.
    package private(set) var claims: [String] = []
    /// Whether all of it may also be the work of a server that has only stopped and started.
    package let mayBeARestart: Bool
    /// Whether it has replaced the files of replicas, and of no other server.
    package let isOfReplicas: Bool
    /// Why the survey could not read one of ``servers``.
    package var unreadServer: String? {
        servers.lazy.compactMap { one in one.doubt.map { "\(one.label), and \($0)" } }.first
    }

    /// Compares the surveys before and after the section.
    ///
    /// - Parameters:
    ///   - backups: The files that the jobs have written, by their machines.
    ///   - hasKeptWrites: Whether a server still has what was written after the backup.
    package init(
        from before: LabSurvey, to after: LabSurvey, backups: [String: Set<String>],
        hasKeptWrites: (LabSurvey.Item) -> Bool
    ) {
        let now = after.itemsByID
        func isNew(_ key: String, of old: LabSurvey.Item) -> Bool {
            now[old.id].map { $0.about[key] != old.about[key] } == true
        }
        let data = before.items.filter { $0.isData && backups[$0.place]?.contains($0.path) != true }
        let files = data.filter { old in old.server == nil && now[old.id].map(old.isPutBack) == true }
        let started = before.items(.server).filter { isNew("process", of: $0) }
        let replaced = started.filter { server in
            data.filter { $0.server == server.label }.contains { own in
                !hasKeptWrites(server) && own.isMostlyNew(in: now[own.id])
                    || files.contains { $0.place == own.place && $0.path.hasPrefix("\(own.path)/") }
            }
        }
        restarted =
            before.items(.unit).filter { isNew("start", of: $0) }
            + before.items(.container).filter { isNew("pid", of: $0) }
        // A restore may replace only the few files that differ.
        servers = files.isEmpty && replaced.isEmpty ? started : replaced
        mayBeARestart = files.isEmpty
        isOfReplicas = !replaced.isEmpty && replaced.allSatisfy(\.isReplica)
        let labels = servers.map(\.label)
        let hit = files + data.filter { $0.server.map(labels.contains) == true }
        for root in before.items where root.kind != .database && root.about["machine"] != nil {
            let isInRoot = { (item: LabSurvey.Item) in item.isIn(root, of: before) }
            guard let machine = root.about["machine"], hit.contains(where: isInRoot) else { continue }
            if let claim = root.claim {
                claims.append(claim)
                continue
            }
            func paths(_ items: [LabSurvey.Item]) -> [Path] {
                items.filter(isInRoot).map {
                    let name = $0.path.hasPrefix("/") ? $0.path : "\(root.path)/\($0.path)"
                    return Path(
                        machine: machine, name: name, isFolder: ![.file, .database].contains($0.kind))
                }
            }
            let all =
                paths(hit.filter { $0.server != nil })
                + Self.widen(
                    paths(files), below: root.path, among: paths(data), sparing: backups[machine] ?? [])
            self.paths += all.filter { one in !all.contains { one.name.hasPrefix("\($0.name)/") } }
        }
    }

    /// Takes a whole folder if most of it was put back, so that a drill misses the rest.
    ///
    /// Not in the folders of the system, where the rest belongs to packages and to other programs.
    private static func widen(
        _ hit: [Path], below folder: String, among all: [Path], sparing backups: Set<String>
    ) -> [Path] {
        guard hit.count > 1 else { return hit }
        let prefix = folder == "/" ? folder : "\(folder)/"
        let isShared =
            folder.wholeMatch(of: /\/|\/(etc|usr)(\/.*)?|\/(root|srv|opt|var(\/[^\/]+)?|home(\/[^\/]+)?)/)
            != nil
        if !isShared, 2 * hit.count >= all.count(where: { $0.name.hasPrefix(prefix) }),
            !backups.contains(where: { $0.hasPrefix(prefix) })
        {
            return [Path(machine: hit[0].machine, name: folder, isFolder: true)]
        }
        return Dictionary(grouping: hit) { $0.name.dropFirst(prefix.count).prefix { $0 != "/" } }
            .sorted { $0.key < $1.key }.flatMap {
                widen($1, below: prefix + $0, among: all, sparing: backups)
            }
    }
}

extension Restoration.Path {
    package init(_ file: LabFile) {
        self.init(machine: file.machine, name: file.path, isFolder: file.isFolder)
    }
}

extension LabSurvey.Item {
    fileprivate var isData: Bool { trace?.written != nil && looksLike == nil }

    /// A SQLite database is in no item, so it counts for the nearest folder around it.
    fileprivate func isIn(_ root: Self, of survey: LabSurvey) -> Bool {
        guard kind == .database else { return parentID ?? id == root.id }
        return survey.items.filter {
            $0.about["machine"] == about["machine"] && path.hasPrefix("\($0.path)/")
        }
        .max { $0.path.count < $1.path.count }?.id == root.id
    }

    /// A program writes something new, but a restore of a fresh backup writes what was there.
    fileprivate func isPutBack(as new: Self) -> Bool {
        guard let was = trace, let now = new.trace else { return false }
        guard !isWhole, kind != .database else { return was.born != now.born }
        return was.written != now.written && facts["content"] == new.facts["content"] && rows == new.rows
    }

    fileprivate func isMostlyNew(in new: Self?) -> Bool {
        guard let was = trace, let now = new?.trace else { return true }
        return 2 * was.touched(by: now).count > was.files?.count ?? 1
    }
}

extension LabSurvey {
    /// Whether some servers had data, and a later survey shows some of it.
    package func hasData(of servers: [Item], in later: LabSurvey) -> Bool {
        let labels = servers.map(\.label)
        let now = later.itemsByID
        let data = items.filter { $0.server.map(labels.contains) == true && $0.count ?? 0 > 0 }
        return !data.isEmpty && data.allSatisfy { now[$0.id]?.count ?? 0 > 0 }
    }

    /// Whether a later survey lacks any data, or shows it with other owners; the records of a trial do not count.
    package func hasLostData(in later: LabSurvey) -> Bool {
        SurveyComparison(from: self, to: later).differences.contains { one in
            one.gravity != .otherContent && !one.item.name.contains(/drill.ledger/)
                && (!one.isOfRecords || one.hasShrunk) && !one.item.kind.starts && one.item.kind != .sequence
        }
    }

    /// The text files below `/etc` that are not as a package has brought them, by their machines.
    package var settings: [String: [String]] {
        let own = items(.file).filter {
            $0.name.hasPrefix("/etc/") && $0.lines != nil && $0.about["identity"] == nil
        }
        return Dictionary(grouping: own, by: \.place).mapValues { $0.map(\.name) }
    }

    /// The logs and caches of a machine.
    package func caches(on machine: String) -> [String] {
        items.filter { $0.looksLike == .cache && $0.place == machine }.map(\.path)
    }

    /// The folders and files that programs on a machine rewrite by themselves.
    package func rewrittenPaths(on machine: String) -> [String] {
        items.filter { $0.isWhole && $0.server != nil && [machine, "kubernetes"].contains($0.place) }.map(
            \.path)
    }
}
