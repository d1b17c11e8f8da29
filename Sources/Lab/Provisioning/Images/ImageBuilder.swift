import Basics
import Boundary
import DrillManifest
import EmbeddedPython
import Foundation
package import Machines
import PinnedTools
import StrictYAML

/// Builds the user's images with Buildah, each in a sandbox without machines that gets only the listed downloads.
package struct ImageBuilder: Sendable {
    private let cache: Cache
    private let progress: BringUp

    /// The space for archives that nobody uses.
    ///
    /// Each save in `watch` makes one, and the layers give it again quickly.
    private static let keptBytes: Int64 = 2 << 30
    private static let longestBuild = Duration.seconds(2 * 3600)

    package init(cache: Cache, progress: BringUp) {
        self.cache = cache
        self.progress = progress
    }

    /// The image of a source: found in the cache, or built.
    ///
    /// - Throws: ``BuildFailure`` if the build has run and failed.
    package func image(of source: ImageSource) async throws -> OwnImage {
        let key = try source.key()
        let entry = try await cache.entry(kind: "app-image", key: key) { folder in
            try await progress.step("build the image \(source.entry.name)") {
                try await build(source, into: folder)
            }
            guard try source.key().digest == key.digest else {
                throw DrillError(
                    "the source of \(source.entry.name) was edited during its build", next: "run this again")
            }
            try await cache.shrink(kind: "app-image", toBytes: Self.keptBytes)
        }
        return try await OwnImage(source.entry.name, in: entry)
    }

    private func build(_ source: ImageSource, into folder: String) async throws {
        let buildah = try await Buildah.fetch(into: cache, progress: progress)
        try await HostFiles.makeReadable(buildah)
        var key = CacheKey()
        key.add("image", string: "\(source.project) \(source.entry.name)")
        let layers = try await cache.growingEntry(kind: "layers", key: key)
        let downloads = try Downloads(of: source.manifest)
        try await Site.withoutMachines(
            for: "the build of \(source.entry.name)",
            production: source.manifest.production.networks.map { try $0.string() }
        ) { site in
            let files = "\(site.folder)/source"
            try await source.copy(to: files)
            let spec = try await Build(
                root: "\(site.folder)/root",
                shown: ["/opt/buildah": buildah, "/source": files, "/etc": settings(for: source, at: site)],
                layers: layers.folder, scratch: "\(site.folder)/scratch",
                archive: "\(folder)/\(OwnImage.archiveFile)",
                name: OwnImage.nameInArchive(for: source.entry.name),
                options: source.options(below: "/source"))
            let opened = OpenedFiles()
            opened.watch(source.paths, in: files)
            let (result, unreached) = try await downloads.offer(at: site) { try await run(spec, at: site) }
            try await layers.noteSize()
            let log = "\(layers.path)/build.log"
            try HostFiles.write(result.text, to: log)
            // Buildah's errors come with its output.
            guard result.succeeded || !result.text.isEmpty else {
                throw DrillError(
                    "Buildah could not be started", lastSeen: result.lastWords, next: "drillctl doctor")
            }
            guard result.succeeded else {
                throw BuildFailure(
                    of: "\(source.entry.name)", file: source.entry.file, dockerfile: source.dockerfile,
                    output: result.text, log: log, downloads: unreached)
            }
            let read = Set(source.paths).subtracting(opened.unopened())
            try JSONEncoder().encode(read).write(to: URL(filePath: "\(folder)/\(OwnImage.listFile)"))
        }
    }

    /// What `builder.py` reads.
    private struct Build: Encodable {
        let root: String, shown: [String: String], layers: String, scratch: String
        let archive: String, name: String, options: [String]
    }

    private func run(_ spec: Build, at site: Site) async throws -> CommandResult {
        try HostFiles.write(Python.Machines.machine, to: "\(site.folder)/machine.py")
        try HostFiles.write(Python.Machines.builder, to: "\(site.folder)/builder.py")
        let json = try String(decoding: JSONEncoder().encode(spec), as: UTF8.self)
        return try await site.namespace.runSupervisor(
            ["/usr/bin/python3", "-BES", "\(site.folder)/builder.py", json], title: ["buildah", "build"],
            deadline: Self.longestBuild, outputLimit: 64 << 20)
    }

    /// Writes the build's `/etc`, and returns its folder.
    private func settings(for source: ImageSource, at site: Site) async throws -> String {
        // As for Docker, a registry on the host's loopback needs no TLS.
        let local = (source.manifest.downloads?.mirrors ?? [])
            .filter { $0.host == ProfileManifest.DownloadsEntry.hostLoopback }.flatMap(\.ports)
            .map {
                "[[registry]]\nlocation = \"\(ProfileManifest.DownloadsEntry.hostLoopback):\($0)\"\ninsecure = true"
            }
        let authorities = PublicAuthorities(sandbox: site.folder)
        if source.manifest.downloads != nil { try await authorities.collect() }
        let files = [
            "passwd": "root:x:0:0::/tmp:/bin/sh", "group": "root:x:0:", "hosts": "127.0.0.1 localhost",
            "resolv.conf": "nameserver \(LabPlan.operatorAddress)",
            "ssl/certs/ca-certificates.crt": ([authorities.bundle] + source.authorities).joined(
                separator: "\n"),
            "containers/policy.json": #"{"default": [{"type": "insecureAcceptAnything"}]}"#,
            "containers/registries.conf":
                ([#"unqualified-search-registries = ["docker.io"]"#] + local.distinct).joined(
                    separator: "\n"),
            "containers/storage.conf": """
            [storage]
            driver = "overlay"
            graphroot = "/var/lib/containers/storage"
            runroot = "/run/containers"
            """,
            // Buildah stops unless it finds this program, although it runs it only to make a network.
            "containers/containers.conf": "[engine]\nhelper_binaries_dir = [\"/etc/containers\"]",
            "containers/netavark": "#!/bin/false",
        ]
        let etc = "\(site.folder)/build-etc"
        for (name, text) in files {
            try HostFiles.makePrivateFolder("\(etc)/\(name.parent)")
            try HostFiles.write(text + "\n", to: "\(etc)/\(name)")
        }
        chmod("\(etc)/containers/netavark", 0o700)
        try await HostFiles.makeReadable(etc)
        return etc
    }
}
