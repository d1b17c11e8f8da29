package import DrillManifest
package import Evidence
import Foundation
import Runbooks

extension Checkout {
    /// The digests that bind a verdict to a profile's files, to those that its runbook calls, and to the harness.
    package func digests(of profile: any Profile) throws -> Digests {
        var digests: Digests
        let materials: ProfileMaterials
        let git = Git(in: path)
        if let folder = profile.profileFiles.tree?.folder {
            materials = ProfileMaterials(named: profile.name, coversRepository: folder == path)
            // The gate compares links and submodules by git's ids.
            let tree = try WorkingTree(of: folder)
            let own = tree.paths.filter { !tree.ofSubmodules.contains($0) }.map(materials.path)
            let links: [String: String] = own.reduce(into: [:]) { links, file in
                links[file] = try? FileManager.default.destinationOfSymbolicLink(atPath: "\(path)/\(file)")
            }
            digests = try materials.digests(
                of: own.filter { links[$0] == nil }, links: links, in: path,
                stored: git.storedContents(at: [materials.path(".")]))
        } else {
            let folder = relativePath(of: profile.folder)
            materials = ProfileMaterials(
                folder: folder,
                hasManifest: FileManager.default.fileExists(
                    atPath: "\(profile.folder)/\(ProfileMaterials.manifest)"))
            digests = try ProfileMaterials.digests(
                ofProfile: folder, in: path,
                stored: git.storedContents(at: [folder, ProfileMaterials.sharedFolder]))
        }
        digests.parts = (try? git.files(at: "HEAD")).map(materials.digests(ofCommit:))
        digests.runbookFiles = try (try? profile.runbook())?.sections.first?.context.digestOfFiles()
        let clones = profile.profileFiles.clones.map { ($0.seed.name, $0.content) }
        digests.clones = clones.isEmpty ? nil : Dictionary(uniqueKeysWithValues: clones)
        digests.harness =
            isSourceOfThisProgram
            ? try? SourceDigest.of(SourceDigest.harness, in: path) : PackageVersion.digest
        return digests
    }
}

extension Section.Context {
    /// The digest of the files that steps get; nil if there are none.
    ///
    /// They may differ from the repository's: CLUSTER_RECOVERY can name a runbook in any folder, and git may ignore some.
    fileprivate func digestOfFiles() throws -> String? {
        guard !files.isEmpty else { return nil }
        let paths = try files.flatMap { try SourceDigest.files(at: $0, in: folder) }
        // The gate compares submodules by git's ids.
        let submodules = paths.filter { $0.hasSuffix("/.git") }.map { String($0.dropLast(".git".count)) }
        return try SourceDigest.of(
            paths.filter { !submodules.contains(where: $0.hasPrefix) }, in: folder,
            stored: Git(in: folder).storedContents(at: files))
    }
}
