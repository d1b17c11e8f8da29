import Basics
import DrillLab
import DrillManifest
import Evidence
import Provisioning

/// The images that a lab has only as archives, although their source is in its repositories.
///
/// The base has the same archives as the change. So only a new tag, or `--image`, brings an edit of that source.
struct ArchivedImages {
    private let dockerfiles: Dockerfiles
    private let images: [ImageName]

    /// Nil unless some of the files lie beside a Dockerfile that the manifest does not name.
    init?(of profile: Profile, for files: [String]) async throws {
        guard let gitOps = profile.gitOps else { return nil }
        let all = profile.profileFiles.ownPaths + profile.filesOfClones
        let dockerfiles = Dockerfiles(among: all, repositories: gitOps.settings.repositories)
        guard files.contains(where: { !profile.isSourceOfImage($0) && !dockerfiles.beside($0).isEmpty })
        else { return nil }
        var names: [ImageName] = []
        for archive in gitOps.archives {
            names += try await ImageArchive.names(in: archive).map(ImageName.init)
        }
        self.dockerfiles = dockerfiles
        images = names.map { ImageName($0.repository) }.distinct.filter { name in
            !profile.imageSources.contains { $0.entry.name == name }
        }
    }

    /// Returns the unapplied files without the source of each image that the change has brought, and marks other source.
    ///
    /// - Parameter brought: The names that the cluster has begun to use, and those of `--image`.
    func correcting(_ unapplied: [Verdict.ChangeReport.UnappliedFile], brought: [ImageName])
        -> [Verdict.ChangeReport.UnappliedFile]
    {
        unapplied.compactMap { file in
            let own = images(builtFrom: file.path)
            // A hidden folder has the settings of a tool, such as a workflow.
            guard file.reason != nil, !"/\(file.path.parent)".contains("/."), !own.isEmpty else {
                return file
            }
            if own.contains(where: { brought.contains(where: $0.covers) }) { return nil }
            let names = own.map(\.description).joined(separator: " or ")
            return .init(file.path, because: "the lab has only an archive of \(names)", miss: .image)
        }
    }

    /// If no name leads from the Dockerfile to an image, it may build any that has no other.
    private func images(builtFrom file: String) -> [ImageName] {
        let beside = dockerfiles.beside(file)
        guard !beside.isEmpty else { return [] }
        let named = images.filter { dockerfiles.candidates(for: $0).contains(where: beside.contains) }
        return named.isEmpty ? images.filter { dockerfiles.candidates(for: $0).isEmpty } : named
    }
}
