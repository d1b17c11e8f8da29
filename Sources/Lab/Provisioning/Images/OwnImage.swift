import Basics
package import Boundary
package import DrillManifest
import Foundation
import Machines

/// An image that the lab gets in place of a registry's: built from its source, or given as an archive.
package struct OwnImage: Sendable {
    /// The names under which the lab finds it.
    package var name: ImageName
    /// The host's path of the archive, and the name that the image has in there.
    let archive: String, nameInArchive: String
    /// Differs whenever the image does.
    package let version: String
    /// The files of `~/lab` that its build has read; nil if it was given as an archive.
    package let files: Set<String>?
    /// Keeps the archive from being pruned.
    private let entry: CacheEntry?

    /// The files of a cache entry that ``ImageBuilder`` has filled.
    static let archiveFile = "image.tar", listFile = "read.json"

    init(_ name: ImageName, in entry: CacheEntry) async throws {
        self.name = name
        self.entry = entry
        archive = "\(entry.path)/\(Self.archiveFile)"
        nameInArchive = Self.nameInArchive(for: name)
        version = try await ImageArchive.digestOfContent(of: archive) ?? entry.key
        files = try JSONDecoder().decode(
            Set<String>.self, from: Data(contentsOf: URL(filePath: "\(entry.path)/\(Self.listFile)")))
    }

    private init(named: String, in archive: String, version: String) {
        name = ImageName(named)
        nameInArchive = named
        self.archive = archive
        self.version = version
        files = nil
        entry = nil
    }

    /// The images of a user's archive.
    package static func all(in archive: String) async throws -> [OwnImage] {
        let path = URL(filePath: archive).resolvingSymlinksInPath().path
        guard FileManager.default.isReadableFile(atPath: path), !HostFiles.isFolder(path) else {
            throw DrillError(
                "\(archive) is no file that you can read",
                next: "name the archive that `docker save` has written")
        }
        let names = try await ImageArchive.names(in: path)
        guard !names.isEmpty else {
            throw DrillError(
                "\(archive) has no image with a name",
                next: "write it with `docker save NAME:TAG -o FILE`, under the name that production uses")
        }
        let version = try FileDigest.sha256(of: path)
        return names.map { OwnImage(named: $0, in: path, version: version) }
    }

    /// No pod uses this name, so loading the archive alone replaces nothing.
    static func nameInArchive(for name: ImageName) -> String {
        "sandbox.invalid/built:\(name.description.utf8.sha256.prefix(16))"
    }
}

extension OwnImage: Encodable {
    /// Where the operator's side finds the archive.
    package var mount: Mount { Mount(source: archive, target: "/images/built/\(version.prefix(16)).tar") }

    /// Writes what the programs that load it need.
    package func encode(to encoder: any Encoder) throws {
        try ["name": "\(name)", "archive": mount.target, "nameInArchive": nameInArchive, "version": version]
            .encode(to: encoder)
    }
}

/// Reads the list of an archive, as Docker or the OCI lays it out.
package enum ImageArchive {
    private struct DockerImage: Decodable {
        /// The file of the image's settings.
        let configuration: String
        let names: [String]?

        enum CodingKeys: String, CodingKey {
            case configuration = "Config"
            case names = "RepoTags"
        }
    }

    private struct Index: Decodable {
        struct Entry: Decodable { let annotations: [String: String]? }
        let manifests: [Entry]
    }

    /// The names of its images; empty if the file is no such archive.
    package static func names(in archive: String) async throws -> [String] {
        let named = try await dockerImages(in: archive).flatMap { $0.names ?? [] }
        guard named.isEmpty else { return named }
        let index = try await read(Index.self, "index.json", in: archive)
        return (index?.manifests ?? []).compactMap { entry in
            // The second annotation may be only a tag.
            ["io.containerd.image.name", "org.opencontainers.image.ref.name"].compactMap {
                entry.annotations?[$0]
            }
            .first { $0.contains(":") }
        }
    }

    /// The digest of the files and settings of an archive's first image; nil unless Docker's list has one.
    ///
    /// An image's id also depends on how it was built, such as on the files that a step has mounted and never read.
    static func digestOfContent(of archive: String) async throws -> String? {
        guard let file = try await dockerImages(in: archive).first?.configuration,
            let image = try await JSONSerialization.jsonObject(with: extract(file, from: archive))
                as? [String: Any]
        else { return nil }
        let settings = (image["config"] as? [String: Any])?.filter {
            !["Image", "Hostname"].contains($0.key)
        }
        let content: [String: Any] = ["files": image["rootfs"] ?? "", "settings": settings ?? [:]]
        return try JSONSerialization.data(withJSONObject: content, options: .sortedKeys).sha256
    }

    private static func dockerImages(in archive: String) async throws -> [DockerImage] {
        try await read([DockerImage].self, "manifest.json", in: archive) ?? []
    }

    private static func read<List: Decodable>(_: List.Type, _ file: String, in archive: String) async throws
        -> List?
    {
        let data = try await extract(file, from: archive)
        return try? JSONDecoder().decode(List.self, from: data)
    }

    private static func extract(_ file: String, from archive: String) async throws -> Data {
        let said = try await HostCommand.run(
            ["tar", "--extract", "--to-stdout", "--force-local", "--file", archive, file],
            deadline: .seconds(300))
        return Data(said.stdout)
    }
}
