import Basics
import DrillManifest
import Foundation
import Provisioning
import StrictYAML

/// The key `images` that `drillctl init` writes, and what it asks where it finds no clear Dockerfile.
struct ImagesDraft {
    /// The value of each image that has one clear Dockerfile.
    private var entries: [String: Entry] = [:]
    /// The other images, each with the Dockerfiles that may build it.
    private var unclear: [String: [Entry]] = [:]
    /// The hosts of the images that the builds pull.
    private(set) var registries: [String] = []
    /// The hosts from which their steps download.
    private(set) var packageHosts: [String] = []

    private struct Entry {
        let context: String, file: String

        var folder: String { context.isEmpty ? "." : context }

        var value: String {
            let isUsual =
                file.parent == context && ProfileManifest.ImageEntry.usualFiles.contains(file.fileName)
            return isUsual
                ? YAMLText.quoted(folder)
                : "{context: \(YAMLText.quoted(folder)), file: \(YAMLText.quoted(file))}"
        }
    }

    init() {}

    /// - Parameters:
    ///   - images: The names of the user's own images.
    ///   - read: Returns the text of a Dockerfile.
    init(of images: [String], among dockerfiles: Dockerfiles, reading read: (String) -> String?) {
        func entry(_ file: String, of image: ImageName) -> Entry {
            let sources = Dockerfile(read(file) ?? "").instructions().flatMap(\.sources)
            let likely = [dockerfiles.home(of: image, above: file)].compactMap(\.self) + file.parent.upwards
            return Entry(
                context: dockerfiles.folder(having: sources, for: file, preferring: likely), file: file)
        }
        let all = images.map(ImageName.init).distinct
        let groups = Dictionary(grouping: all, by: \.repository)
        // One source cannot be two tags.
        for (repository, names) in groups where names.count == 1 {
            entries[repository] = dockerfiles.clearFile(of: names[0], among: all).map {
                entry($0, of: names[0])
            }
        }
        let taken = entries.keys.flatMap { dockerfiles.candidates(for: ImageName($0)) }
        for (repository, names) in groups where entries[repository] == nil {
            let candidates = dockerfiles.candidates(for: names[0])
            let files = candidates.isEmpty ? dockerfiles.paths.filter { !taken.contains($0) } : candidates
            unclear[repository] = files.prefix(3).map { entry($0, of: names[0]) }
        }
        let built = entries.values.compactMap { read($0.file) }.map { Dockerfile($0) }
        registries = Set(built.flatMap(\.images).map(\.registry)).sorted()
        packageHosts = Set(built.flatMap(PackageSources.hosts)).sorted()
    }

    /// The lines of the manifest; none if no image has a clear Dockerfile.
    var manifest: [String] {
        guard !entries.isEmpty else { return [] }
        return [
            "# Your own images, each with the folder that it is built from. Remove one if production builds it otherwise.",
            "images:",
        ]
            + entries.sorted { $0.key < $1.key }.map { "  \($0): \($1.value)" }
    }

    var choices: [String] {
        entries.sorted { $0.key < $1.key }.map { "image: \($0) is built from \($1.folder)" }
    }

    var questions: [String] {
        unclear.sorted { $0.key < $1.key }.compactMap { image, entries in
            guard let first = entries.first else { return nil }
            return
                "it is not clear whether \(entries.map(\.file).joined(separator: " or ")) builds \(image); "
                + "if so, add a line such as this under `images` in the manifest: \(image): \(first.value)"
        }
    }

    func builds(_ image: String) -> Bool { entries[ImageName(image).repository] != nil }
}

extension Dockerfiles {
    /// The Dockerfile of an image; nil unless the names leave one choice.
    ///
    /// - Parameter all: All of the user's images.
    fileprivate func clearFile(of image: ImageName, among all: [ImageName]) -> String? {
        let candidates = candidates(for: image)
        func words(_ text: String) -> Set<Substring> { Set(text.split { ".-_".contains($0) }) }
        // A tag such as `2-slim` may mean `Dockerfile.slim`.
        guard candidates.allSatisfy({ words($0.fileName).isDisjoint(with: words(image.tag ?? "")) }) else {
            return nil
        }
        let usual = candidates.filter { ProfileManifest.ImageEntry.usualFiles.contains($0.fileName) }
        let atHome = usual.filter { home(of: image, above: $0) == $0.parent }
        let below = usual.filter { file in !all.contains { home(of: $0, above: file) == file.parent } }
        let nearest = atHome.isEmpty ? below : atHome
        return nearest.count == 1 ? nearest[0] : nil
    }

    /// The folder of a Dockerfile's repository in which most of some paths and patterns exist.
    fileprivate func folder(having sources: [String], for file: String, preferring likely: [String]) -> String
    {
        let repository = Self.repository(of: file)
        let existing = Set(files.filter { Self.repository(of: $0) == repository }.flatMap(\.upwards))
        let paths = existing.map { $0.split(separator: "/") }
        var counts: [String: Int] = [:]
        for source in Set(sources) where !source.isEmpty {
            let depth = source.split(separator: "/").count
            let matching = paths.filter {
                $0.count >= depth && fnmatch(source, $0.suffix(depth).joined(separator: "/"), 0) == 0
            }
            for folder in Set(matching.map { $0.dropLast(depth).joined(separator: "/") }) {
                counts[folder, default: 0] += 1
            }
        }
        let most = counts.values.max() ?? 0
        let best = counts.keys.filter { counts[$0] == most && Self.repository(of: $0) == repository }
        return likely.first(where: best.contains) ?? (best.count == 1 ? best[0] : likely[0])
    }
}
