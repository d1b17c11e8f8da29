import Basics
import Boundary
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Provisioning

extension ProfileChange {
    /// The changed files, if they are only files of apps that have left each image as it was; nil if a lab could show anything.
    ///
    /// When in doubt, a file needs the lab.
    var idleFiles: [Verdict.ChangeReport.UnappliedFile]? {
        guard !files.isEmpty, images.new.isEmpty, before.images.count == after.images.count,
            areOnlyOfApps(files)
        else { return nil }
        let inputs = ProvisioningInputs(of: after)
        let unapplied = files.map {
            images.explaining(.init($0, because: inputs.includes($0) ? "nothing deploys it" : nil))
        }
        return archived?.correcting(unapplied, brought: []) ?? unapplied
    }

    /// Marks a file that would need no lab if it were the whole change.
    func markingIfIdle(_ file: Verdict.ChangeReport.UnappliedFile) -> Verdict.ChangeReport.UnappliedFile {
        var marked = file
        let isInImage = images.new.contains { $0.files?.contains(file.path) == true }
        if file.reason != nil, file.miss == nil, !isInImage, areOnlyOfApps([file.path]) {
            marked.isBesideImage = true
        }
        return marked
    }

    private func areOnlyOfApps(_ paths: [String]) -> Bool {
        paths.allSatisfy(after.isOfApp) && ![before, after].contains { $0.mayUse(paths) }
    }
}

extension Profile {
    /// Whether a file is in the context of a build, or anywhere in a repository that Argo CD gets besides the project.
    fileprivate func isOfApp(_ path: String) -> Bool {
        isSourceOfImage(path) || gitOps != nil && profileFiles.clone(having: path) != nil
    }

    /// Whether the lab or a drill may read one of these files, other than inside an image.
    fileprivate func mayUse(_ files: [String]) -> Bool {
        guard let gitOps else { return !Rollout(of: files, in: self).isEmpty || namesInDrills(files) }
        let all = profileFiles.ownPaths + filesOfClones
        // Helm, Kustomize and OpenTofu can read any file of their folder.
        let folders = all.filter { $0.fileName.contains(/^(Chart\.yaml|kustomization\.ya?ml|.*\.tf)$/) }.map(
            \.parent)
        let named = gitOps.settings.roots + gitOps.settings.applied + gitOps.settings.authorities
        return leadsOutOfFolders || namesInDrills(files)
            || files.contains { path in
                path.contains(/\.(ya?ml|json|jsonnet|libsonnet)$/) || path.lies(in: named)
                    || folders.contains(where: path.isInside) || changes.contains { $0.entry.covers(path) }
            }
    }

    /// Whether the runbook or a file beside the manifest has the name of such a file, or of a folder that it is in.
    private func namesInDrills(_ files: [String]) -> Bool {
        let own = profileFiles.ownPaths.filter { $0.isInside("drills") && !$0.hasSuffix(".json") }.map(
            profileFiles.hostPath)
        let texts = (own + [runbookPath]).compactMap(HostFiles.text)
        let words = files.flatMap { path in
            let own = profileFiles.clone(having: path)?.ownPath(of: path) ?? path
            return [own.fileName] + own.parent.upwards.filter { !$0.isEmpty }.map { "\($0)/" }
        }
        return texts.contains { text in words.contains(where: text.contains) }
    }
}
