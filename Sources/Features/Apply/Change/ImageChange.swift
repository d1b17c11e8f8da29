import Basics
import DrillLab
import DrillManifest
import Evidence
import Judges
import Provisioning

/// What a change does to the user's own images, and so which of its files reach production inside an image.
struct ImageChange {
    /// Both have their images built.
    let before: Profile, after: Profile

    /// The images that differ from the base's.
    var new: [OwnImage] {
        after.images.filter { image in
            !before.images.contains { $0.name == image.name && $0.version == image.version }
        }
    }

    /// The files that the builds of some images have read, before or after the change.
    private func sources(of names: [ImageName]) -> Set<String> {
        Set((before.images + after.images).filter { names.contains($0.name) }.flatMap { $0.files ?? [] })
    }

    /// Whether a file only says how an image is built.
    private func isRecipe(_ path: String) -> Bool {
        (before.imageSources + after.imageSources).contains { $0.isRecipe(path) }
    }

    /// Returns the unapplied files without those that a new image has brought, and adds each archive that changed nothing.
    ///
    /// - Parameter replaced: What the lab says of its images.
    func correcting(_ unapplied: [Verdict.ChangeReport.UnappliedFile], by replaced: [ReplacedImage])
        -> [Verdict.ChangeReport.UnappliedFile]
    {
        func report(on image: OwnImage) -> ReplacedImage? { replaced.first { $0.isOf(image) } }
        let unused = new.filter { report(on: $0)?.users.isEmpty != false }
        let brought = sources(of: new.map(\.name).filter { name in !unused.contains { $0.name == name } })
        // No build has shown what an archive was made of, so any file of its source may be in it.
        let ofArchives = after.imageSources.filter { source in
            new.contains { $0.name == source.entry.name && $0.files == nil }
                && !unused.contains { $0.name == source.entry.name }
        }
        let left = unapplied.filter { file in
            !brought.contains(file.path) && !ofArchives.contains { $0.includes(file.path) }
        }
        let files = left.map { file in
            if let image = unused.first(where: { sources(of: [$0.name]).contains(file.path) }) {
                return Verdict.ChangeReport.UnappliedFile(
                    file.path, because: "nothing in the lab uses the image \(image.name)")
            }
            return explaining(file)
        }
        return files
            + unused.filter { $0.files == nil }.map {
                .init(
                    "image \($0.name)",
                    because: report(on: $0) == nil
                        ? "the lab has this image already" : "nothing in the lab uses it")
            }
    }

    /// Says why a file of a build's context has changed no image.
    func explaining(_ file: Verdict.ChangeReport.UnappliedFile) -> Verdict.ChangeReport.UnappliedFile {
        guard let reason = file.reason, after.isSourceOfImage(file.path) else { return file }
        return .init(file.path, because: isRecipe(file.path) ? nil : "it changes no image, and \(reason)")
    }
}
