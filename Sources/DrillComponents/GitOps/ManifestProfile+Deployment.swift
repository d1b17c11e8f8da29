import Boundary
import DrillEngine
import DrillManifest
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
        try key.add("", files: tree.paths.filter { mayBeDeployed($0) || steps.contains($0) }, of: tree)
        for clone in profileFiles.clones {
            try key.add(clone.seed.place, files: clone.tree.paths, of: clone.tree)
        }
        for archive in gitOps.archives.sorted() {
            let saved = try FileManager.default.attributesOfItem(atPath: archive)[.modificationDate]
            key.add(archive, string: "\(saved ?? "")")
        }
    }

    /// A chart can read any file, so only those are left out that describe the drills.
    private func mayBeDeployed(_ path: String) -> Bool {
        let parts = path.split(separator: "/").map(String.init)
        let isOfProfile =
            parts.first == "drills"
            && (parts.contains("faults") || [ProfileManifest.fileName, "parity.yml"].contains(parts.last))
        return !isOfProfile && parts.first != ".gate"
            && !["RECOVERY_MAP.md", manifest.runbook.path, manifest.operatorSide.manualSteps].contains(path)
    }
}

extension CacheKey {
    /// Adds some files of a repository; a link counts by its target's name.
    fileprivate mutating func add(_ name: String, files paths: [String], of tree: WorkingTree) throws {
        for path in paths {
            let file = "\(tree.folder)/\(path)"
            if tree.isLink(path) {
                add(
                    "\(name)/\(path)", string: try FileManager.default.destinationOfSymbolicLink(atPath: file)
                )
            } else {
                try add("\(name)/\(path)", file: file)
            }
        }
    }
}
