import Boundary
import DrillManifest
package import Machines
import Provisioning

/// A failed build of a lab, whose machines are kept so that provisioning can resume after the profile is edited.
///
/// The machines never become a checkpoint, because they have run plays that are in no commit.
package actor FailedBuild {
    package nonisolated let sandbox: Sandbox
    private let kept: BuildKeeper.Kept
    private let original: Profile
    /// The files of a user's repository that the operator has been given.
    private var delivered: Set<String>
    /// The host's folder with the packages that the machines were last given in place of their image's.
    private var offered: String?

    /// Takes over the kept machines; nil if they were not built from a manifest, or the operator cannot log in to them yet.
    package init?(_ kept: BuildKeeper.Kept) {
        guard let lab = kept.builder.manifestLab,
            kept.isProvisioned || ProvisioningRecord.read(in: kept.sandbox) != nil
        else { return nil }
        sandbox = kept.sandbox
        self.kept = kept
        original = lab.profile
        delivered = Set(lab.profile.manifest.files.tree?.paths ?? []).union(
            lab.profile.profileFiles.pathsOfClones)
    }

    /// The file with all that the playbooks have printed; nil if none has run on these machines.
    package nonisolated var playLog: String? { [sandbox.log(AnsiblePlaybook.fullLog)].first(where: exists) }

    /// The edited part of the profile that needs new machines, such as `image`; nil if the build can resume on these.
    package func difference(from builder: CheckpointBuilder) -> String? {
        guard let edited = builder.manifestLab?.profile else { return "the profile" }
        let old = kept.builder
        let new = builder
        // A change of `image.offers` does not count, because new offers can be delivered to running machines.
        var image = old.image
        image.offers = new.image.offers
        let isSame: KeyValuePairs = [
            "the provider": old.provider.name == new.provider.name,
            "`tools`": old.tools == new.tools && old.image.programs == new.image.programs,
            "`image`": image == new.image && old.plan.diskMB == new.plan.diskMB
                && original.manifest.image.users == edited.manifest.image.users,
            "`machines`": old.plan.machines == new.plan.machines && old.plan.hosts == new.plan.hosts
                && old.plan.wildcards == new.plan.wildcards,
            "`needs`": original.needs == edited.needs,
            "`production`": old.plan.production == new.plan.production,
        ]
        return isSame.first { !$0.value }?.key
    }

    /// Gives the machines the packages and the index in a folder of the host, if the profile's `offers` were edited.
    package func deliverOffers(from folder: String, for builder: CheckpointBuilder) async throws {
        guard offered.map({ $0 != folder }) ?? (builder.image != kept.builder.image) else { return }
        try await original.testbed(in: sandbox).deliverOffers(from: folder, progress: builder.progress)
        offered = folder
    }

    /// Gives the operator the files as they are now, runs the steps that are left, and waits until the lab is healthy.
    package func resume(with builder: CheckpointBuilder) async throws {
        guard let lab = builder.manifestLab else {
            throw DrillError("this build has no machines")
        }
        if let tree = lab.profile.manifest.files.tree {
            delivered.formUnion(tree.paths + lab.profile.profileFiles.pathsOfClones)
            try await lab.profile.update(delivered.sorted(), in: lab.profile.testbed(in: sandbox))
        }
        try await lab.resume(sandbox, afterBoot: kept.isProvisioned, progress: builder.progress)
    }
}

extension CheckpointBuilder {
    /// The provisioning that this builder runs; nil if it builds no machines.
    fileprivate var manifestLab: ManifestProvisioning? { profile as? ManifestProvisioning }
}
