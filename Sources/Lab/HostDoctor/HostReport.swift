import Basics
import Boundary
import ContainerProvider
package import DrillLab
package import DrillManifest
import Foundation
package import Machines

/// Everything that a sandbox needs from this host: what is there, and how to fix the rest.
package struct HostReport: Sendable {
    /// The command that installs or downloads everything that can be set up automatically.
    package static let setup = SubordinateIDs.setup
    private static let setupWithVMs = "\(setup) --provider qemu"

    /// The checks, in the order of a bring-up.
    package let checks: [HostCheck]

    /// Whether a sandbox can run on this host.
    package var isGood: Bool { !checks.contains { $0.state == .missing } }

    /// How to fix what is missing, each remedy once, the set-up first.
    package func remedies(in checkout: Checkout?) -> [String] {
        var found: [String] = []
        for remedy in checks.filter({ $0.state == .missing }).compactMap(\.remedy)
        where !found.contains(remedy) {
            found.append(remedy)
        }
        // A longer remedy may include another, as the set-up for VMs does.
        found = found.filter { one in !found.contains { $0 != one && $0.contains(one) } }
        let spelt = [
            Self.setup: checkout?.advice("setup", inClone: "setup"),
            Self.setupWithVMs: checkout?.advice("setup --provider qemu", inClone: "setup PROVIDER=qemu"),
        ].compactMapValues(\.self)
        return (found.filter { $0.hasPrefix(Self.setup) } + found.filter { !$0.hasPrefix(Self.setup) })
            .map { spelt[$0] ?? $0 }
    }

    /// Checks this host for one profile on one provider; it opens a namespace for a moment and changes nothing.
    package static func check(
        for profile: Profile, on provider: any Provider, needsKVM: Bool, cache: Cache, runs: RunFolders
    )
        async -> HostReport
    {
        let host = HostLook(
            cache: cache, runs: runs,
            machinesMB: provider.memoryMB(of: profile.plan))
        let usesVMs = provider.capabilities.contains(.ownKernel)
        var findings = await provider.hostChecks()
        // Plays that need no kernel run on containers first, whichever provider the drills use.
        if usesVMs, !profile.plan.playsNeedVMs { findings += await ContainerMachines().hostChecks() }
        let ofProvider = findings.map(HostCheck.init)
        var limits = profile.plan.playsNeedVMs ? [] : [controllers]
        if !profile.plan.playsNeedVMs, let confined = HostCheck.appArmor() { limits.append(confined) }
        let tools = await host.tools(of: profile)
        return HostReport(
            checks: programs(for: profile, on: provider)
                + [await host.namespaces(withTap: usesVMs)] + ofProvider + limits
                + (usesVMs ? [host.tunnels, host.acceleration(needsKVM: needsKVM)] : []) + host.resources
                + tools + [host.checkpoint])
    }

    /// What a profile lacks here, and no set-up can install.
    package static func lacks(
        for profile: Profile, on provider: any Provider, needsKVM: Bool, cache: Cache, runs: RunFolders
    ) async -> [HostCheck] {
        let host = HostLook(cache: cache, runs: runs, machinesMB: provider.memoryMB(of: profile.plan))
        // A lab that needs KVM is also large. Any other waits until there is enough memory.
        let ofLargeLab = needsKVM ? [host.acceleration(needsKVM: true), host.memory] : []
        return await (host.tools(of: profile) + ofLargeLab).filter { $0.state == .missing }
    }

    /// Checks what every lab on containers needs, for a command outside a project.
    package static func checkForAnyLab(cache: Cache, runs: RunFolders) async -> HostReport {
        let host = HostLook(cache: cache, runs: runs, machinesMB: 0)
        return HostReport(
            checks: HostLook.programs(HostLook.neededByEveryLab) + [await host.namespaces(withTap: false)]
                + (await ContainerMachines().hostChecks()).map(HostCheck.init) + host.resources)
    }

    /// Throws one error for a host that was not set up, before anything is downloaded or built.
    package static func requireSetup(for profile: Profile, on provider: any Provider, in checkout: Checkout)
        throws
    {
        guard !(provider is NoMachines) else { return }
        let hasIDs = (try? SubordinateIDs.current()) != nil
        let ids: [HostCheck] = hasIDs ? [] : [.missing("subordinate user ids", "", remedy: setup)]
        let report = HostReport(checks: programs(for: profile, on: provider) + ids)
        guard let remedy = report.remedies(in: checkout).first else { return }
        let missing = report.checks.filter { $0.state == .missing }.map(\.name)
        throw DrillError(
            "this host is not set up: it lacks \(missing.inWords)",
            next: "run `\(remedy)`")
    }

    private static func programs(for profile: Profile, on provider: any Provider) -> [HostCheck] {
        let hasDownloads = profile.manifest.downloads != nil
        let usesVMs = provider.capabilities.contains(.ownKernel)
        return HostLook.programs(HostLook.neededByEveryLab + (hasDownloads ? HostLook.neededByDownloads : []))
            + HostLook.programs(usesVMs ? HostLook.neededByVMs : [], remedy: setupWithVMs)
            + HostLook.missingLibraries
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
}

extension HostCheck {
    fileprivate init(_ finding: HostFinding) {
        self =
            finding.remedy.map { .missing(finding.name, finding.seen, remedy: $0) }
            ?? .good(finding.name, finding.seen)
    }
}
