import DrillManifest
import Foundation
package import Machines
import Provisioning
import StrictYAML

extension Profile {
    /// The Debian packages that apt finds in its lab: those under `image.offers`, and those that its plays name.
    ///
    /// If Ansible cannot read the plays, they add no packages; running them then shows what is wrong.
    package func offeredPackages(cache: Cache) async throws -> [String] {
        let listed = manifest.image.offers
        guard let tree = manifest.files.tree, gitOps == nil, !playbooks.isEmpty, !reachesDebiansMirror
        else { return listed }
        let installation = try ansible(from: cache)
        let inventories = try await derivedInventories()
        let tasks = try await IsolatedAnsible.with(
            mounts: installation.mounts, collections: OwnCollection.all(of: manifest),
            environment: installation.environment, cache: cache
        ) { target in
            try tree.forReading.copy(to: target, texts: inventories)
        } _: { ansible in
            var tasks: [PlayTask] = []
            for arguments in playbookArguments {
                let reading = try? await ansible.plays(arguments, on: manifest.image.debian)
                tasks += reading?.playbooks.flatMap(\.tasks) ?? []
            }
            return tasks
        }
        try Task.checkCancellation()
        let running = tasks.filter { !manifest.ansible.leaveOut.contains(where: $0.isMeant) }
        let known = listed + manifest.image.packages
        return listed + InstalledPackages(by: running).names.filter { !known.contains($0) }
    }

    /// Whether `downloads` lets the plays install from all of Debian.
    private var reachesDebiansMirror: Bool {
        let entries = (try? manifest.document.anyMapping()["downloads"])?.leaves ?? []
        return entries.contains { (try? $0.string())?.contains(/^apt$|\.debian\.org/) == true }
    }
}
