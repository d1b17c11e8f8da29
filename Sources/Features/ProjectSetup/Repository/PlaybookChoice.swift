import Basics
import Provisioning

/// The playbooks that build the lab, chosen first by what they do and then by their names.
struct PlaybookChoice {
    /// The playbooks in the order in which they run; empty if no choice could be made.
    private(set) var chosen: [String] = []
    /// Why these playbooks were chosen.
    private(set) var reason = ""
    /// The other playbooks that can run by themselves, the likeliest first, each with the reason against it if there is one.
    private(set) var others: [String] = []

    /// Takes the playbooks that the user has named with `--playbook`.
    init(named: [String]) {
        chosen = named
        reason = "--playbook"
    }

    /// Chooses nothing, and only lists playbooks whose tasks have not been read.
    init(unread: [String]) { others = unread }

    init(among playbooks: [PlayReading.Playbook]) {
        // An imported playbook is no candidate of its own, unless the playbook that imports it creates the servers.
        let imported = Set(playbooks.filter { !Self.makesServers($0) }.flatMap(\.imports))
        let whole = playbooks.filter { !imported.contains($0.path) }
        let candidates = whole.filter { Self.objection(to: $0) == nil }.map(\.path)
        let row = Self.numberedRow(among: whole)
        let mains = candidates.compactMap { path in
            Self.mainRank(path).map { (path: path, rank: (path.depth, $0)) }
        }
        let best = mains.filter { main in mains.allSatisfy { main.rank <= $0.rank } }

        if best.count == 1, best[0].path.depth <= row.first?.depth ?? .max {
            chosen = [best[0].path]
            reason = "by its name"
        } else if row.count > 1, row.contains(where: candidates.contains) {
            chosen = row
            reason = "by their numbers"
        }
        if candidates.count == 1, chosen.count <= 1 {
            chosen = candidates
            reason = "the only one that sets up the hosts"
        }
        others = candidates.filter { !chosen.contains($0) }
        others += whole.filter { !chosen.contains($0.path) }.compactMap { playbook in
            Self.objection(to: playbook).map { "\(playbook.path) (\($0))" }
        }
    }

    /// The numbered playbooks of one folder, in their order.
    ///
    /// Unlike other candidates, one of them may run only on localhost.
    private static func numberedRow(among playbooks: [PlayReading.Playbook]) -> [String] {
        let steps = playbooks.filter { !makesServers($0) && !isChore($0.path) }.compactMap { playbook in
            number(of: playbook.path).map { (number: $0, path: playbook.path) }
        }
        return steps.filter { $0.path.parent == steps[0].path.parent }.sorted(by: <).map(\.path)
    }

    private static func objection(to playbook: PlayReading.Playbook) -> String? {
        if makesServers(playbook) { return "seems to create the servers" }
        // Nothing is known about an unreadable playbook, so it stays a candidate only with a name like `site.yml`.
        let isBroken = playbook.plays.isEmpty && playbook.obstacles.contains { $0.kind == .broken }
        if isBroken { return mainRank(playbook.path) == nil ? "cannot be read" : nil }
        if !playbook.plays.contains(where: \.hasHosts) { return "matches no host" }
        if !playbook.plays.contains(where: \.isRemote) { return "runs on localhost only" }
        return isChore(playbook.path) ? "seems to be maintenance" : nil
    }

    /// Whether a playbook seems to create servers: it uses a cloud module, or works on localhost before an import.
    private static func makesServers(_ playbook: PlayReading.Playbook) -> Bool {
        let cloud =
            /^(ec2(_instance)?|digital_ocean(_droplet)?|droplet|hcloud_server|server|os_server|linode(_v4)?|gce|gcp_compute_instance|azure_rm_virtualmachine|proxmox(_kvm)?|vmware_guest|terraform)$/
        if playbook.tasks.contains(where: { $0.shortModule.contains(cloud) }) { return true }
        let own = playbook.plays.filter { $0.file == playbook.path }
        return playbook.plays.first?.file == playbook.path && !own.contains(where: \.isRemote)
            && own.contains(where: \.hasHosts) && !playbook.imports.isEmpty && mainRank(playbook.path) == nil
            && number(of: playbook.path) == nil
    }

    private static func isChore(_ path: String) -> Bool {
        path.fileName.contains(
            /(^|[_-])(reset|destroy|teardown|uninstall|remove|clean(up)?|reboot|shutdown|upgrade|rollback|restore|ping|test|verify)[._-]/
        )
    }

    private static func number(of path: String) -> Int? { Int(path.fileName.prefix(while: \.isNumber)) }

    private static func mainRank(_ path: String) -> Int? {
        ["site", "main", "playbook", "run"].firstIndex {
            ["\($0).yml", "\($0).yaml"].contains(path.fileName)
        }
    }
}
