import DrillManifest
import Runbooks
import StrictYAML

/// The manifest's `tools` for the clients that a runbook starts on the operator's side, in the versions of `cluster`.
struct ToolsDraft {
    private static let packages = [
        "kubectl": "kubernetes-client", "helm": "kubernetes-helm", "argocd": "argocd-cli", "vault": "vault",
    ]

    /// The lines of the manifest; none if no tool is needed.
    private(set) var manifest: [String] = []

    init() {}

    init(for sections: [Section]) throws {
        let programs = Set(sections.flatMap(\.steps).flatMap(\.operatorPrograms)).intersection(
            Self.packages.keys)
        guard !programs.isEmpty else { return }
        let pinned = try YAMLNode(contentsOf: "\(BuiltInBase.fixtures)/cluster/\(ProfileManifest.fileName)")
            .anyMapping().require("tools").list().map(ProfileManifest.Tool.init)
        manifest = [
            "# Your runbook uses these on the operator's side. Give them what they need, such as KUBECONFIG, under `operator.env`.",
            "tools:",
        ]
        for program in programs.sorted() {
            for tool in pinned where tool.name == Self.packages[program] {
                manifest += [
                    "  - conda: \(tool.name)=\(tool.version)", "    for: [operator]",
                    "    programs: [\(program)]",
                ]
                let release = try (tool.node.anyMapping()["arm64"]?.entries() ?? []).map {
                    "\($0.key): \(YAMLText.quoted(try $0.value.string()))"
                }
                if !release.isEmpty { manifest.append("    arm64: {\(release.joined(separator: ", "))}") }
            }
        }
    }
}
