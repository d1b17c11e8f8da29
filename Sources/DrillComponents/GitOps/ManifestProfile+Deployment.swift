import Boundary
import DrillEngine
import DrillManifest
import Foundation
package import Machines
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
        for (place, tree) in [("", tree)] + profileFiles.clones.map({ ($0.seed.place, $0.tree) }) {
            for path in tree.paths where !tree.isLink(path) && (mayBeDeployed(path) || steps.contains(path)) {
                try key.add("\(place)/\(path)", file: "\(tree.folder)/\(path)")
            }
        }
        for archive in gitOps.archives.sorted() {
            let saved = try FileManager.default.attributesOfItem(atPath: archive)[.modificationDate]
            key.add(archive, string: "\(saved ?? "")")
        }
    }

    /// Of the files below `drills`, only stand-ins and further Applications can be.
    private func mayBeDeployed(_ path: String) -> Bool {
        let file = URL(filePath: path)
        guard file.pathExtension != "md", !path.hasPrefix(".gate/"), path != manifest.operatorSide.manualSteps
        else { return false }
        return !path.hasPrefix("drills/")
            || ["yml", "yaml"].contains(file.pathExtension) && !path.contains("/faults/")
                && ![ProfileManifest.fileName, "parity.yml"].contains(file.lastPathComponent)
    }
}
