import Boundary
import DrillLab
import DrillManifest
import Evidence
import Foundation
import PinnedTools
import Provisioning
import StrictYAML

/// Finds the changed files that could not take effect in a lab, and says why.
struct UnappliedFiles {
    let before: Profile, after: Profile
    /// The files that no step of `provision` has opened.
    let unopened: Set<String>
    /// The files and folders from which a GitOps lab is deployed; nil if that is not known.
    let deployed: [String]?
    let plays: [PlaySource]

    func among(_ files: [String]) -> [Verdict.ChangeReport.UnappliedFile] {
        let inputs = ProvisioningInputs(of: after)
        let ofInventory = Set(after.inventoryFiles(among: files))
        let manifest = after.manifest
        let folder = String(
            URL(filePath: manifest.folder).standardizedFileURL.path.dropFirst(manifest.files.folder.count + 1)
        )
        return files.compactMap { path in
            if let reason = reasonInSandbox(for: path) { return .init(path, because: reason) }
            if let skipped = withSkippedPlay(path) { return skipped }
            // The gate `Plan` has judged these.
            guard !path.lies(in: after.plannedOnly) else { return nil }
            guard !after.changes.contains(where: { $0.entry.covers(path) }) else { return nil }
            if path.relative(to: folder) == ProfileManifest.fileName {
                return hasOtherSteps ? nil : .init(path, because: nil)
            }
            let isOfDrills = path.fileName == ToolLock.fileName || !folder.isEmpty && path.isInside(folder)
            let isForProduction = inputs.includes(path) && !isOfDrills
            if after.gitOps != nil {
                let own = after.profileFiles.clone(having: path)?.ownPath(of: path) ?? path
                let isDeployed = deployed.map { path.lies(in: $0) || own.lies(in: $0) } ?? isForProduction
                if isDeployed || path.fileName == "stand-ins.yml" { return nil }
                return .init(path, because: isForProduction ? "no Application of the lab deploys it" : nil)
            }
            // The host reads a clone, the inventory and a step's `script`, and hands them over in another form.
            if after.profileFiles.clone(having: path) != nil || ofInventory.contains(path) { return nil }
            guard inputs.includes(path) else { return .init(path, because: nil) }
            guard unopened.contains(path), !manifest.provisioningKeys.contains(path) else { return nil }
            return .init(path, because: isForProduction ? "no step of `provision` has read it" : nil)
        }
    }

    private var hasOtherSteps: Bool {
        func text(_ key: String, _ profile: Profile) -> String? {
            (try? profile.manifest.document.anyMapping())?[key]?.canonicalText
        }
        return (after.gitOps == nil ? ["provision", "ansible", "images"] : ["gitops", "images"]).contains {
            text($0, before) != text($0, after)
        }
    }

    /// A file may not have run, although a step has read or pushed it.
    private func withSkippedPlay(_ path: String) -> Verdict.ChangeReport.UnappliedFile? {
        if plays.haveSkipped(editOf: path, from: text(path, of: before), to: text(path, of: after)) {
            return .init(path, because: "its play matches no host", miss: .host)
        }
        if let inventory = after.manifest.production.inventory, path.lies(in: [inventory]),
            !FileManager.default.fileExists(atPath: after.profileFiles.hostPath(of: inventory))
        {
            return .init(
                path, because: "it is gone, but `production.inventory` still names it", miss: .inventory)
        }
        return nil
    }

    private func text(_ path: String, of profile: Profile) -> String {
        HostFiles.text(profile.profileFiles.hostPath(of: path)) ?? ""
    }

    /// Why a sandbox has other values than a file, whoever reads it.
    private func reasonInSandbox(for path: String) -> String? {
        guard let tree = after.manifest.files.tree else { return nil }
        if tree.paths.contains(path), tree.isEncrypted(path) { return "it is encrypted" }
        let standIns = after.playbooks.flatMap(\.variableFiles)
        guard !standIns.contains(path), "/\(path)".contains(/vars\/|\/defaults\//) else { return nil }
        let old = variables(in: path, of: before)
        let new = variables(in: path, of: after)
        let replaced = Set(standIns.flatMap { variables(in: $0, of: after).keys })
        let edited = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
        let hidden = edited.filter { replaced.contains($0) || new[$0]?.contains("$ANSIBLE_VAULT;") == true }
        return hidden.isEmpty ? nil : "the sandbox has a stand-in for \(hidden.sorted().inWords)"
    }

    /// The text of each top-level key; Ansible's own tags, such as `!vault`, would stop a strict reader.
    private func variables(in path: String, of profile: Profile) -> [String: String] {
        let entries = text(path, of: profile).matches(of: /(?m)^(\w+):(.*(?:\n[ \t-].*)*)/).map {
            (String($0.1), String($0.2))
        }
        return Dictionary(entries) { $1 }
    }
}

extension Profile {
    /// Whether a chart or a kustomization names a path outside its folder, so that it may read any file.
    var leadsOutOfFolders: Bool {
        ((manifest.files.tree?.paths ?? []) + filesOfClones).contains { path in
            ["kustomization.yaml", "kustomization.yml", "Chart.yaml"].contains(path.fileName)
                && HostFiles.text(profileFiles.hostPath(of: path))?.contains("../") == true
        }
    }
}

extension GitOps {
    /// The files and folders that its Applications read, each relative to its repository; nil if they may read any.
    func deployedPaths(of profile: Profile, in testbed: Testbed) async -> [String]? {
        let script = #"""
            kubectl get applications.argoproj.io --all-namespaces --output=json | jq -r '.items[]
                | select(.metadata.annotations["argocd.argoproj.io/skip-reconcile"] != "true") | .spec | (.sources // [.source])[]
                | (.path // empty), (.path as $path | .helm.valueFiles[]? | if test("^[$/]") then sub("^[^/]*"; "") else "\($path)/\(.)" end)'
            """#
        guard !profile.leadsOutOfFolders,
            let printed = try? await testbed.output(of: ["bash", "-o", "pipefail", "-c", script])
        else { return nil }
        let paths = (printed.split(separator: "\n").map(String.init) + settings.roots + settings.applied).map
        {
            URL(filePath: "/\($0)").standardized.pathComponents.filter { $0 != "/" }.joined(separator: "/")
        }
        return paths.contains("") ? nil : paths
    }
}
