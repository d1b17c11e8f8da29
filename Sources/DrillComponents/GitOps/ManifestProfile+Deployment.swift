import Boundary
import DrillEngine
import DrillManifest
import Evidence
import Foundation
package import Machines
import Runbooks
import StrictYAML

extension ManifestProfile {
    /// Runs the manifest's own `provision` on a deployed base, unless that has succeeded in this lab.
    package func provisionOnce(in sandbox: Sandbox, progress: BringUp) async throws {
        let testbed = try testbed(in: sandbox)
        // A saved lab keeps this folder.
        let mark = SharedPath("\(testbed.root.home)/.cache/gitops/provisioned")
        guard !afterDeployment.isEmpty, try !mark.exists() else { return }
        for step in afterDeployment {
            try await progress.step(step.summary) { try await step.provision(testbed, progress: progress) }
        }
        try mark.replace(with: [UInt8]())
    }

    /// Adds all that decides what is deployed on a built-in base, and nothing that only a drill reads.
    func addDeployedInputs(to key: inout CacheKey) throws {
        guard let gitOps, let tree = manifest.files.tree else { return }
        for name in ["schema", "gitops", "buckets", "provision"] {
            key.add(name, string: try manifest.document.anyMapping()[name]?.canonicalText ?? "")
        }
        let steps = afterDeployment.map(\.script).joined(separator: "\n")
        key.add("steps", string: steps)
        let forDrills = ["RECOVERY_MAP.md", manifest.runbook.path, manifest.operatorSide.manualSteps]
        let files = ProvisioningInputs.labFiles(tree.paths, of: self)
            .deployed(followedBy: steps, besides: forDrills.compactMap(\.self))
        try key.add("project", paths: files, in: tree.folder)
        for clone in profileFiles.clones {
            try key.add(clone.seed.place, paths: clone.tree.paths, in: clone.tree.folder)
        }
        for archive in gitOps.archives.sorted() {
            let saved = try FileManager.default.attributesOfItem(atPath: archive)[.modificationDate]
            key.add(archive, string: "\(saved ?? "")")
        }
    }
}
