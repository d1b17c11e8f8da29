import Basics

/// The Dockerfiles of a lab's repositories, and which image each may build, as far as names show that.
package struct Dockerfiles: Sendable {
    /// As `~/lab` has them, without those in hidden folders such as `.devcontainer`.
    package let paths: [String]
    /// The names of each repository, by its folder in `~/lab`.
    private let names: [String: [String]]

    /// - Parameter repositories: The folder in `~/lab` of each repository, by a URL or a path that ends with its name.
    package init(among all: [String], repositories: [String: String]) {
        paths = all.filter {
            $0.fileName.contains(/^(\w[\w.-]*\.)?(Docker|Container)file(\.[\w-]+)?$/)
                && !$0.hasSuffix("ignore")
                && !$0.hasSuffix(".md") && !"/\($0)".contains("/.")
        }
        names = repositories.reduce(into: [:]) { names, entry in
            names[entry.value == "." ? "" : entry.value, default: []].append(
                entry.key.fileName.replacing(/\.git$/, with: ""))
        }
    }

    /// Those that have the image's name, or lie in a folder or a repository that has it.
    package func candidates(for image: ImageName) -> [String] {
        let name = image.repository.fileName
        return paths.filter { path in
            let folders = path.parent.upwards.filter { Self.repository(of: $0) == Self.repository(of: path) }
            return path.fileName.split(separator: ".").contains(name[...])
                || folders.contains { isCalled(name, $0) }
        }
    }

    /// The folder from which an image is built; nil unless it has the image's name and the only candidate.
    package func context(of image: ImageName) -> String? {
        let all = candidates(for: image)
        guard all.count == 1, ProfileManifest.ImageEntry.usualFiles.contains(all[0].fileName) else {
            return nil
        }
        return isCalled(image.repository.fileName, all[0].parent) ? all[0].parent : nil
    }

    /// Those in the nearest folder above a file that has any.
    package func beside(_ file: String) -> [String] {
        let own = paths.filter { Self.repository(of: $0) == Self.repository(of: file) }
        return file.parent.upwards.lazy.map { folder in own.filter { $0.parent == folder } }.first {
            !$0.isEmpty
        } ?? []
    }

    private func isCalled(_ name: String, _ folder: String) -> Bool {
        ([folder.fileName] + names[folder, default: []]).contains { $0.lowercased() == name }
    }

    /// The folder of the clone that has a path; empty for the project's own.
    private static func repository(of path: String) -> Substring {
        path.prefixMatch(of: /clones(\/[^\/]+)?/)?.0 ?? ""
    }
}
