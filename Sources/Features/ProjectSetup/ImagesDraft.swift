import Basics
import DrillManifest
import StrictYAML

/// The key `images` that `drillctl init` writes, and what it asks where it finds no clear Dockerfile.
struct ImagesDraft {
    /// The context of each image that has one clear Dockerfile.
    private var contexts: [String: String] = [:]
    /// The other images, each with the Dockerfiles that may build it.
    private var unclear: [String: [String]] = [:]
    /// The hosts that the `FROM` lines name.
    private(set) var registries: [String] = []

    init() {}

    /// - Parameters:
    ///   - images: The names of the images in production's own registry.
    ///   - read: Returns the text of a Dockerfile.
    init(of images: [String], among dockerfiles: Dockerfiles, reading read: (String) -> String?) {
        for (repository, names) in Dictionary(grouping: images.map(ImageName.init).distinct, by: \.repository)
        {
            // One source cannot be two tags.
            guard names.count == 1, let context = dockerfiles.context(of: names[0]) else {
                let candidates = dockerfiles.candidates(for: names[0])
                unclear[repository] = candidates
                continue
            }
            contexts[repository] = context.isEmpty ? "." : context
            registries += dockerfiles.candidates(for: names[0]).compactMap(read).flatMap(Self.registries)
        }
        registries = registries.distinct.sorted()
        let taken = contexts.keys.flatMap { dockerfiles.candidates(for: ImageName($0)) }
        unclear = unclear.mapValues { $0.isEmpty ? dockerfiles.paths.filter { !taken.contains($0) } : $0 }
    }

    /// The lines of the manifest; none if no image has a clear Dockerfile.
    var manifest: [String] {
        guard !contexts.isEmpty else { return [] }
        return [
            "# Your own images, each with the folder of its Dockerfile. Remove one if production builds it otherwise.",
            "images:",
        ]
            + contexts.sorted(by: <).map { "  \($0): \(YAMLText.quoted($1))" }
    }

    var choices: [String] { contexts.sorted(by: <).map { "image: \($0) is built from \($1)" } }

    var questions: [String] {
        unclear.sorted { $0.key < $1.key }.compactMap { image, files in
            guard let first = files.first else { return nil }
            let entry = "\(image): {context: \(first.parent.isEmpty ? "." : first.parent), file: \(first)}"
            return "it is not clear whether \(files.prefix(3).joined(separator: " or ")) builds \(image); "
                + "if so, add a line such as this under `images` in the manifest: \(entry)"
        }
    }

    func builds(_ image: String) -> Bool { contexts[ImageName(image).repository] != nil }

    /// A stage's name and `scratch` are no images, and only the build knows a name that begins with a variable.
    private static func registries(in dockerfile: String) -> [String] {
        let lines = dockerfile.matches(
            of: /(?im)^[ \t]*FROM[ \t]+(?:--\S+[ \t]+)*(\S+)(?:[ \t]+AS[ \t]+(\S+))?[ \t\r]*$/)
        let stages = lines.compactMap { $0.2?.lowercased() } + ["scratch"]
        return lines.map { $0.1.lowercased() }.filter { !stages.contains($0) && !$0.hasPrefix("$") }
            .map { ImageName($0).registry }
    }
}
