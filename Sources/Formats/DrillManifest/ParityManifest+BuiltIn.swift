/// Stand-ins that come with a manifest key, such as `buckets`; verdicts name them even if `parity.yml` does not.
extension ParityManifest.Component {
    package static let buckets = builtIn(
        "buckets", prod: "your off-site storage", here: "MinIO in the sandbox", version: "2025.01.20",
        reason: "no sandbox reaches production's buckets",
        cannotShow: [
            "what production's buckets contain", "their permissions and retention", "the time of a download",
        ])

    package static let postgres = builtIn(
        "PostgreSQL beside the cluster", prod: "your database server", here: "PostgreSQL on a node",
        version: "16",
        reason: "the base has no machine beside its nodes",
        cannotShow: ["your server's settings, extensions and data"])

    package static let movingVolumes = builtIn(
        "volumes that follow their pods", prod: "your replicated storage, such as Longhorn",
        here: "a folder that all nodes share", version: "1",
        reason: "replicated storage needs block devices, which containers do not have",
        cannotShow: [
            "the time that a volume needs to attach", "the loss or the rebuild of a replica",
            "that only one node writes to a volume",
        ])

    package static let vaultsPod = builtIn(
        "Vault's pod", prod: "the pod in which your runbook runs `vault`",
        here: "`vault` on the operator's side", version: "1",
        reason: "the base runs Vault beside its pods",
        cannotShow: ["that the pod has this name", "that it starts, and finds its volume", "its token"])

    package static let homeFiles = builtIn(
        "the files in your home", prod: "the keys and passwords that your runbook reads there",
        here: "the lab's own keys and passwords", version: "1",
        reason: "no secret of production enters a sandbox",
        cannotShow: ["that your files exist", "that they have the current keys"])

    /// The built-in component with this name, if there is one.
    package static func builtIn(named name: String) -> Self? {
        [buckets, postgres, movingVolumes, vaultsPod, homeFiles].first { $0.component == name }
    }

    private static func builtIn(
        _ name: String, prod: String, here: String, version: String, reason: String, cannotShow: [String]
    ) -> Self {
        Self(
            component: name, prod: prod, kind: .substitution,
            here: Counterpart(name: here, version: version, prodVersion: nil, observe: nil, on: nil),
            reason: reason, cannotShow: cannotShow, ignores: [:], changeClasses: [], cannotRepresent: [])
    }
}
