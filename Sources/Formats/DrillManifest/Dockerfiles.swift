import Basics

/// The Dockerfiles of a lab's repositories, and which image each may build, as far as names show that.
package struct Dockerfiles: Sendable {
    /// As `~/lab` has them, without those in hidden folders such as `.devcontainer`.
    package let paths: [String]
    /// All files of the repositories.
    package let files: [String]
    /// The names of each repository, by its folder in `~/lab`.
    private let names: [String: [String]]

    /// - Parameter repositories: The folder in `~/lab` of each repository, by a URL or a path that ends with its name.
    package init(among all: [String], repositories: [String: String]) {
        files = all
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
        paths.filter {
            $0.fileName.split(separator: ".").contains(image.repository.fileName[...])
                || home(of: image, above: $0) != nil
        }
    }

    /// The nearest folder above a file, in the same repository, that has the image's name.
    package func home(of image: ImageName, above path: String) -> String? {
        path.parent.upwards.first {
            Self.repository(of: $0) == Self.repository(of: path) && isCalled(image.repository.fileName, $0)
        }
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
    package static func repository(of path: String) -> Substring {
        path.prefixMatch(of: /clones(\/[^\/]+)?/)?.0 ?? ""
    }
}
