import DrillManifest
import Foundation
import Machines
import Provisioning
import StrictYAML

extension PlayCheck {
    /// Compares what the plays do with what the manifest's machines can do.
    ///
    /// - Parameter areAll: Whether every task is known.
    mutating func checkTasks(of playbooks: [PlayReading.Playbook], areAll: Bool, onVMs: Bool) throws {
        let all = playbooks.flatMap(\.tasks)
        let tasks = all.filter { !manifest.ansible.leaveOut.contains(where: $0.isMeant) }
        problems += (onVMs ? [] : tasks.compactMap(Self.kernelChoice)) + missingUsers(of: playbooks)
        for task in tasks {
            startedUnits = (startedUnits + task.units(made: "started")).distinct.filter {
                !task.units(made: "stopped").contains($0)
            }
        }
        checkNeeds(of: tasks, in: playbooks, onVMs: onVMs)
        if areAll { problems += try unmatchedEntries(among: all) }

        let idle = playbooks.filter { !$0.plays.isEmpty && !$0.plays.contains(where: \.hasHosts) }.map {
            "\($0.path): no host of the inventory matches \($0.plays.map(\.hosts).distinct.inWords), so it would do nothing"
        }
        if areAll, idle.count == playbooks.count { problems += idle } else { notes += idle }

        let known = manifest.image.packages + manifest.image.offers
        let installed = InstalledPackages(by: tasks)
        for (name, standIn) in MissingPackages.standIns
        where installed.withStandIns.contains(name) && !known.contains(standIn) {
            notes.append(
                "Debian has no \(name); a profile that `drillctl init` writes has \(standIn) as a stand-in")
        }
        let machines = manifest.machines.flatMap { [$0.name] + $0.aliases + $0.replaces }
        notes += OutsideServer.all(in: playbooks, besides: machines).filter {
            !$0.host.hasPrefix(LabPlan.subnet)
        }.map { "\($0.finding); give it a machine (docs/reference/ansible.md)" }
    }

    private static func kernelChoice(for task: PlayTask) -> String? {
        task.kernelWork.map {
            "\(task.place): a container cannot \($0); run on VMs with `needs: [own-kernel]`, or add "
                + "\(YAMLText.quoted(task.label)) to `ansible.leaveOut`"
        }
    }

    private func missingUsers(of playbooks: [PlayReading.Playbook]) -> [String] {
        let users = [manifest.image.user] + manifest.image.furtherUsers
        return playbooks.flatMap { playbook in
            playbook.users.filter { ProductionInventory.isUserName($0) && !users.contains($0) }.map {
                "\(playbook.path) logs in as \($0), but no machine has that user; add it to `image.user`"
            }
        }
    }

    private func unmatchedEntries(among tasks: [PlayTask]) throws -> [String] {
        guard !manifest.ansible.leaveOut.isEmpty else { return [] }
        let document = try YAMLNode(contentsOf: "\(manifest.folder)/\(ProfileManifest.fileName)")
        let entries = try document.anyMapping()["ansible"]?.anyMapping()["leaveOut"]?.oneOrMany() ?? []
        return try entries.compactMap { node in
            let entry = try node.string()
            guard !tasks.contains(where: { $0.isMeant(by: entry) }) else { return nil }
            let nearest = NearestName.to(entry, among: tasks.flatMap { $0.names + [$0.shortModule] })
            let hint = nearest.map { "did you mean `\($0)`?" } ?? "remove it"
            return "\(node.error("no task has the name or the module `\(entry)`; \(hint)"))"
        }
    }
}
