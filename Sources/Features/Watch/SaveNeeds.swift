import DrillLab
import DrillManifest
import Foundation
import Provisioning
import Runbooks

/// What `drillctl watch` has to do for one save.
struct SaveNeeds: Equatable {
    /// The files to hand to the standing lab.
    let forLab: Set<String>
    /// The files that bear on how the runbook is followed.
    let forRunbook: Set<String>
    /// Whether the manifest now describes another lab than the one that is up.
    let needsNewLab: Bool

    /// Sorts the saved files by their effect; `profile` is the current profile, and `first` the one the lab was built from.
    init(of files: Set<String>, in profile: Profile, builtFrom first: Profile) {
        let texts = Set([profile.runbookFile, profile.manifest.operatorSide.manualSteps].compactMap(\.self))
        forLab = files.subtracting(texts)
        forRunbook =
            profile.manifest.hasRunbook ? files.intersection(texts.union([profile.manifestFile])) : []
        needsNewLab =
            files.contains(profile.manifestFile)
            && (profile.manifest.provisioningKeys != first.manifest.provisioningKeys
                || !first.manifest.hasServers(of: profile.manifest))
    }
}

extension Profile {
    /// Its manifest, as ``watchedFiles()`` names it.
    var manifestFile: String { watchedName(of: "\(folder)/\(ProfileManifest.fileName)") }
    /// Its runbook, as ``watchedFiles()`` names it.
    var runbookFile: String { watchedName(of: runbookPath) }

    /// The files that a sandbox can see now, relative to the profile's files, and the runbook wherever it is.
    package func watchedFiles() throws -> [String] {
        let top = profileFiles.folder
        let files =
            try profileFiles.tree == nil
            ? FileManager.default.subpathsOfDirectory(atPath: top).filter { !$0.hasPrefix("mine/") }
            : WorkingTree(of: top).paths
        let ofClones = try profileFiles.clones.flatMap { clone in
            try WorkingTree(of: clone.tree.folder).paths.map { "\(clone.seed.place)/\($0)" }
        }
        // Ignore `tools.lock`: starting the lab may write it, and a change of the tools also changes the manifest.
        return files.filter { !$0.hasSuffix("tools.lock") } + ofClones + [runbookFile]
            + (gitOps?.archives ?? []).map(watchedName)
    }

    private func watchedName(of path: String) -> String {
        let top = URL(filePath: profileFiles.folder).standardizedFileURL.path + "/"
        let path = URL(filePath: path).standardizedFileURL.path
        return path.hasPrefix(top) ? String(path.dropFirst(top.count)) : path
    }
}
