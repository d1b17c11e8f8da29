import Boundary
package import Machines
import Provisioning

extension Testbed {
    /// Replaces the packages that apt finds on each running machine by those in a folder of the host.
    package func deliverOffers(from folder: String, progress: BringUp) async throws {
        let testbed = with { $0.mounts.append(Mount(source: folder, target: "/offers")) }
        let script = #"""
            tar -C /offers -c . | ssh "$0" "sudo sh -ec 'mkdir -p $1; rm -f $1/*; tar -C $1 -x --no-same-owner
                list=/etc/apt/sources.list.d/offers.list
                [ -e \$list ] || echo \"deb [trusted=yes check-date=no] file:$1 ./\" >\$list
                apt-get update --no-list-cleanup -o Dir::Etc::SourceList=\$list -o Dir::Etc::SourceParts=/dev/null'"
            """#
        try await progress.step("give the machines the new index of packages") {
            try await sandbox.everyMachine { machine in
                try await testbed.output(
                    of: ["bash", "-o", "pipefail", "-c", script, machine.name, DebianImage.offersFolder],
                    timeout: .seconds(300))
            }
        }
    }
}
