import ContainerProvider
package import DrillEngine
import DrillManifest
import Foundation
package import Machines
package import ManifestLab

/// Everything that a sandbox needs from this host: what is there, and how to fix the rest.
package struct HostReport: Sendable {
    /// The command that installs or downloads everything that can be set up automatically.
    package static let setup = "make setup"

    /// The checks, in the order of a bring-up.
    package let checks: [HostCheck]

    /// Whether a sandbox can run on this host.
    package var isGood: Bool { !checks.contains { $0.state == .missing } }

    /// How to fix what is missing, each remedy once, `make setup` first.
    package var remedies: [String] {
        var found: [String] = []
        for remedy in checks.filter({ $0.state == .missing }).compactMap(\.remedy)
        where !found.contains(remedy) {
            found.append(remedy)
        }
        return found.filter { $0 == Self.setup } + found.filter { $0 != Self.setup }
    }

    /// Checks this host for a manifest's lab; it opens a namespace for a moment and changes nothing.
    package static func check(for profile: ManifestProfile, in environment: DrillEnvironment) async
        -> HostReport
    {
        let host = HostLook(
            cache: environment.cache, runs: environment.runs,
            machinesMB: environment.provider.memoryMB(of: profile.plan))
        let usesVMs = environment.provider.capabilities.contains(.ownKernel)
        var findings = await environment.provider.hostChecks()
        // Plays that need no kernel run on containers first, whichever provider the drills use.
        if usesVMs, !profile.plan.playsNeedVMs { findings += await ContainerMachines().hostChecks() }
        let ofProvider = findings.map { finding in
            finding.remedy.map { HostCheck.missing(finding.name, finding.seen, remedy: $0) }
                ?? .good(finding.name, finding.seen)
        }
        var limits = profile.plan.playsNeedVMs ? [] : [controllers]
        if !profile.plan.playsNeedVMs, let confined = HostCheck.appArmor() { limits.append(confined) }
        let forDownloads = profile.manifest.downloads == nil ? [] : ["squid", "haproxy"]
        let servers = [("dnsmasq", "the lab's names")] + forDownloads.map { ($0, "downloads") }
        return HostReport(
            checks: host.programs(
                HostLook.neededByManifests + servers + (usesVMs ? HostLook.neededByVMs : []))
                + [await host.namespaces(withTap: usesVMs)] + ofProvider + limits
                + (usesVMs ? [host.tunnels, host.acceleration] : []) + host.resources + [host.checkpoint])
    }

    /// Checks the cgroup controllers; missing ones are only a note, since most labs work without them.
    private static var controllers: HostCheck {
        let name = "cgroup controllers"
        guard let obstacle = ResourceLimits.obstacle else {
            return .good(name, ResourceLimits.controllers.joined(separator: ", "))
        }
        return .note(
            name, "\(obstacle), so k3s and memory limits need VMs", remedy: obstacle.remedy)
    }

    /// Checks this host for VMs with this much memory, whose profile builds its own image and has checked its own tools.
    package static func check(forVMs machinesMB: Int, tools: HostCheck?, cache: Cache, runs: RunFolders) async
        -> HostReport
    {
        let host = HostLook(cache: cache, runs: runs, machinesMB: machinesMB)
        return HostReport(
            checks: host.programs(HostLook.needed) + [
                await host.namespaces(), await host.owners(), host.tunnels, host.acceleration,
            ]
                + host.resources + [tools, host.checkpoint].compactMap(\.self))
    }
}
