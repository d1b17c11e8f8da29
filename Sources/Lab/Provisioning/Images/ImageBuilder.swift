import Basics
import Boundary
import DrillManifest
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
        let layers = try await cache.growingEntry(kind: "layers", key: source.keyOfLayers())
        let downloads = try Downloads(of: source.manifest)
        try await Site.withoutMachines(
            for: "the build of \(source.entry.name)",
            production: source.manifest.production.networks.map { try $0.string() }
        ) { site in
            let files = "\(site.folder)/source"
            try await source.copy(to: files)
            let plan = try source.plan(below: files)
            let shown = try await [
                "/opt/buildah": buildah, "/source": files, "/etc": settings(for: source, at: site),
                "/recipes": recipes(of: plan, at: site),
            ]
            let build = BuildahRun(
                of: source, plan: plan, seeing: shown, layers: layers, at: site, into: folder)
            let opened = OpenedFiles()
            opened.watch(source.paths.filter { !source.isRecipe($0) }, in: files)
            let failure = try await build.run(with: downloads)
            try await layers.noteSize()
            if let failure { throw failure }
            let read = Set(source.paths).subtracting(opened.unopened())
            try JSONEncoder().encode(read).write(to: URL(filePath: "\(folder)/\(OwnImage.listFile)"))
        }
    }

    /// Writes each recipe into a file that has its index as its name, and returns their folder.
    private func recipes(of plan: BuildPlan, at site: Site) async throws -> String {
        let folder = "\(site.folder)/recipes"
        try HostFiles.makePrivateFolder(folder)
        for (index, recipe) in plan.recipes.enumerated() {
            try HostFiles.write(recipe.text, to: "\(folder)/\(index)")
        }
        try await HostFiles.makeReadable(folder)
        return folder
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
