import Boundary
import DrillManifest
import Machines
import Provisioning
import StrictYAML

extension PlayCheck {
    /// Reports at once all the missing things that builds would otherwise find one at a time.
    mutating func checkNeeds(of tasks: [PlayTask], in playbooks: [PlayReading.Playbook], onVMs: Bool) {
        var failures = tasks.compactMap { TargetSystem.objection(to: $0, on: manifest.image.debian) }
        if !onVMs, let task = tasks.first(where: \.installsK3s), let lack = lackOfK3s {
            failures.append("\(task.place): k3s needs \(lack), or run on VMs with `needs: [own-kernel]`")
        }
        failures += tasks.filter { $0.locksOut(manifest.image.users) }.map {
            "\($0.place): this removes the sandbox's SSH key, so nobody could log in; "
                + "add \(YAMLText.quoted($0.label)) to `ansible.leaveOut`"
        }
        problems += failures

        if let family = OtherFamily(in: tasks) {
            if family.mustFail { problems.append(family.objection) } else { notes.append(family.objection) }
        }

        // These are only notes, because a role, a package or a mirror may bring what seems to be missing.
        guard manifest.files.tree != nil else { return }
        notes += notes(on: playbooks.flatMap(\.missingVariables))
        let needs = OperatorNeeds(
            of: tasks, filters: playbooks.flatMap(\.filters), declared: declaredCollections)
        let pip = manifest.ansible.packages.map { String($0.prefix { !"=~<>[ ".contains($0) }) }
        let lacking: [(what: String, key: String, names: [String])] = [
            ("collections", "ansible.requirements", pip.contains("ansible") ? [] : needs.collections),
            ("libraries", "ansible.pip", needs.libraries.filter { !pip.contains($0) }),
            (
                "libraries", "image.packages",
                InstalledPackages(by: tasks).presumed.filter { !manifest.image.packages.contains($0) }
            ),
            ("hosts", "downloads", unlistedHosts(of: tasks, images: playbooks.flatMap(\.images))),
        ]
        notes += lacking.filter { !$0.names.isEmpty }.map {
            "the plays use \($0.what) that `\($0.key)` lacks: \($0.names.joined(separator: ", "))"
        }
    }

    /// What k3s would lack on this host's container machines, and how to provide it; nil if it lacks nothing.
    private var lackOfK3s: String? {
        if let obstacle = ResourceLimits.obstacle {
            return "cgroup controllers, and \(obstacle); \(obstacle.remedy)"
        }
        // Without `br_netfilter`, a pod gets no reply from a Service on the same node.
        guard !exists("/proc/sys/net/bridge") else { return nil }
        return
            "a module of the host; run `sudo modprobe br_netfilter`, and add its name to /etc/modules for the next boot"
    }

    private var declaredCollections: String {
        let file = manifest.ansible.requirements.flatMap { HostFiles.text("\(manifest.files.folder)/\($0)") }
        return ([file ?? ""] + OwnCollection.all(of: manifest).flatMap(\.dependencies.keys)).joined(
            separator: "\n")
    }

    private func unlistedHosts(of tasks: [PlayTask], images: [String]) -> [String] {
        let found = DownloadedHosts(by: tasks, images: images)
        let sources = manifest.downloads.map { $0.hosts + $0.mirrors } ?? []
        let known = sources.map(\.host) + manifest.machines.flatMap(\.aliases)
        return (found.wellKnown + found.others).filter { name in
            (HostSet(rawValue: name)?.hosts ?? [name]).prefix(1).contains { host in
                !known.contains { ProfileManifest.DownloadsEntry.matches($0, host) }
            }
        }
    }
}
