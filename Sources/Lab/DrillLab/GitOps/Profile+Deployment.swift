import Boundary
import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
package import Machines
import Provisioning
import Runbooks
import StrictYAML

extension Profile {
    /// Runs the manifest's own `provision` on a deployed base, unless that has succeeded in this lab.
    package func provisionOnce(in sandbox: Sandbox, progress: BringUp) async throws {
        let testbed = try testbed(in: sandbox)
        // The marker is in a folder that a saved lab keeps.
        let mark = SharedPath("\(testbed.root.home)/.cache/gitops/provisioned")
        guard !afterDeployment.isEmpty, try !mark.exists() else { return }
        for step in afterDeployment {
            try await progress.step(step.summary) { try await step.provision(testbed, progress: progress) }
        }
        try mark.replace(with: [UInt8]())
    }

    /// Adds everything that a saved deployment depends on to a cache key.
    func addDeployedInputs(to key: inout CacheKey) throws {
        guard let gitOps, let tree = manifest.files.tree else { return }
        for name in ["gitops", "buckets", "provision"] {
            key.add(name, string: try manifest.document.anyMapping()[name]?.canonicalText ?? "")
        }
        for (url, names) in gitOps.settings.references {
            key.add("references of \(url)", string: "\(names.defaultBranch) \(names.tags)")
        }
        key.add("steps", string: ownSteps)
        for (name, value) in operatorSide.environment { key.add("variable \(name)", string: value) }
        for (old, new) in manifest.addressesInFiles { key.add("address \(old)", string: new) }
        let withheld = drillFiles
        let pushed = tree.paths.filter { path in !withheld.contains { "\(path)/".hasPrefix("\($0)/") } }
        try key.add("project", paths: pushed, in: tree.folder)
        key.add("empty files", string: withheld.filter { tree.paths.contains($0) }.joined(separator: "\n"))
        for clone in profileFiles.clones {
            try key.add(clone.seed.place, paths: clone.tree.paths, in: clone.tree.folder)
        }
        if !images.isEmpty { key.add("images", string: versionsOfImages) }
        for archive in gitOps.archives { try key.add(archive, file: archive) }
    }

    /// Removes the drill files from `~/lab`; they are not in the deployment's key, so no chart or step may depend on them.
    ///
    /// A single file is emptied instead, since a chart may name it. Its content is pushed after a restore.
    func withholdDrillFiles(in testbed: Testbed) async throws {
        let script =
            #"for path; do if [ -f "$path" ]; then rm -- "$path"; : >"$path"; else rm -rf -- "$path"; fi; done"#
        try await testbed.output(of: ["sh", "-ec", script, "withhold"] + drillFiles)
    }

    private var ownSteps: String { afterDeployment.map(\.script).joined(separator: "\n") }

    /// The files and folders that describe drills; editing them must not cause a new deployment.
    var drillFiles: [String] {
        ["RECOVERY_MAP.md", manifest.runbook.path, manifest.operatorSide.manualSteps].compactMap(\.self)
            + ProvisioningInputs.labFiles([], of: self).ofDrills(unlessIn: ownSteps)
    }
}
