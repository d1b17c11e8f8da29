import DrillManifest
package import Machines
package import Provisioning

extension Profile {
    /// The same profile with its images, which are built unless the cache has them.
    ///
    /// - Parameter given: Images from archives. Each takes the place of the source that would give an image of its name.
    /// - Throws: `BuildFailure` for the first image that does not build.
    package func withImages(from cache: Cache, progress: BringUp, given: [OwnImage] = []) async throws
        -> Profile
    {
        var images = given.filter { image in !imageSources.contains { $0.entry.name.covers(image.name) } }
        for source in imageSources {
            if var image = given.first(where: { source.entry.name.covers($0.name) }) {
                image.name = source.entry.name
                images.append(image)
            } else {
                images.append(try await ImageBuilder(cache: cache, progress: progress).image(of: source))
            }
        }
        return Profile(copying: self, images: images, folderInClone: folderInClone)
    }

    /// Whether a file of `~/lab` goes into the build of an image.
    package func isSourceOfImage(_ path: String) -> Bool { imageSources.contains { $0.includes(path) } }

    /// For the keys of saved labs; empty if it has no images.
    package var versionsOfImages: String { images.map { "\n\($0.name) \($0.version)" }.sorted().joined() }

    /// Nil if it has no images, or if the built-in cluster loads them.
    var dockerImages: DockerImages? {
        gitOps == nil && !images.isEmpty ? DockerImages(images, namedIn: profileFiles) : nil
    }

    /// In production, a blank machine can pull the images.
    func giveImages(toNew machine: String, in testbed: Testbed) async throws {
        guard gitOps == nil, !imageSources.isEmpty else { return }
        let cache = try Cache.standard()
        let built = try await withImages(from: cache, progress: BringUp(timings: cache.timings) { _ in })
        try await built.dockerImages?.deliver(to: [machine], in: testbed)
    }
}

/// The steps by which a running lab's Docker gets new images.
enum DockerStep: Provisioner {
    case load(DockerImages)
    case replace(DockerImages)

    var summary: String { if case .load = self { "load the images" } else { "replace their containers" } }

    func provision(_ testbed: Testbed, progress: BringUp) async throws {
        switch self {
        case .load(let images): try await images.deliver(to: testbed.sandbox.machines.keys, in: testbed)
        case .replace(let images): try await images.replaceContainers(in: testbed)
        }
    }
}
