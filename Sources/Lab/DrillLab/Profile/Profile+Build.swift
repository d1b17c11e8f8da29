import Boundary
import DrillManifest
import FaultsAndProbes
import Foundation
import Ledger
package import Machines
import Operator
import PinnedTools
import Provisioning
import Runbooks
import StrictYAML

extension Profile {
    /// Fetches the necessary tools, and returns the builder that builds and restores the checkpoint.
    package func builder(
        on provider: any Provider, cache: Cache, runs: RunFolders, progress: BringUp
    ) async throws -> CheckpointBuilder {
        try refuseUnfinished(ofDrills: false)
        let hasMachines = !(provider is NoMachines)
        guard !hasMachines || needs.isSubset(of: provider.capabilities) else {
            throw DrillError(
                "profile \(name) needs \(needs.map(\.rawValue).sorted().joined(separator: ", ")), which \(provider.name) lack",
                next: "do not set a provider")
        }
        guard plan.sharedFolder == nil || !provider.capabilities.contains(.ownKernel) else {
            throw DrillError(
                "the base \(BuiltInBase.threeNodes) runs only on containers, since VMs share no folder",
                next: "do not set a provider, or write `base: \(BuiltInBase.oneNode)`")
        }
        // Check for squid now, or its absence would show only after the machines have been built.
        if hasMachines, manifest.downloads != nil { try HostProgram.squid.checkInstalled() }
        let inventories = try await derivedInventories()
        let tools = try await ToolStore(cache: cache, manifest: manifest).fetch(progress: progress)
        if hasMachines { try await operatorSide.ansible.fetch(into: cache, progress: progress) }
        let snapshot = try await manifest.files.tree?.snapshot(
            in: cache, replacing: manifest.addressesInFiles, with: profileFiles.clones, texts: inventories)
        var image = DebianImage(of: manifest, programs: tools.machines)
        if hasMachines { image.offers = try await offeredPackages(cache: cache) }
        let built =
            hasMachines && images.isEmpty ? try await withImages(from: cache, progress: progress) : self
        let lab = built.lab(with: snapshot, progress: progress)
        return CheckpointBuilder(
            profile: hasMachines ? lab : NoMachines.lab(like: lab.plan), provider: provider, image: image,
            cache: cache, runs: runs,
            tools: tools.operator, programs: LedgerProgram.built, progress: progress)
    }

    private func lab(with snapshot: CacheEntry?, progress: BringUp) -> any LabRecipe {
        guard let gitOps else { return ManifestProvisioning(self, snapshot: snapshot) }
        var base = ManifestProvisioning(self, snapshot: snapshot)
        base.probes = Array(health.probes.prefix { $0.name != GitOps.probe })
        return GitOpsProvisioning(
            base: base, profile: self, gitOps: gitOps,
            progress: progress)
    }
}
