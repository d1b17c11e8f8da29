import Boundary
import Foundation
package import Machines

/// The read-only layers of every machine of a lab.
///
/// From the bottom: Debian, the lab's packages, its user, a stock server's settings, the packages offered to apt, and the
/// lab's programs. Each is a cache entry of its own, so that Debian is built only once for each release.
package struct ContainerImage: Sendable {
    /// The ids that own the files.
    let ids: SubordinateIDs
    /// The entries, the lowest first.
    package let entries: [CacheEntry]

    /// The layer of a root file system that a cache entry holds, by the entry's folder.
    package static func layer(in entry: String) -> String { "\(entry)/root.tree" }

    /// The lowest entries, which have all installed packages and all accounts.
    package var system: [CacheEntry] { entries.filter { ["image", "packages", "user"].contains($0.kind) } }

    /// The host's folder with the packages that the image offers to apt, and their index; nil if it offers none.
    package var offers: String? {
        entries.first { $0.kind == "offers" }.map { Self.layer(in: $0.path) + DebianImage.offersFolder }
    }

    /// Finds the builder's image in the cache, or builds it.
    package init(for builder: CheckpointBuilder) async throws {
        try await self.init(builder.image, for: builder, progress: builder.progress)
    }

    /// Finds another image for the builder's machines in the cache, or builds it.
    package init(_ image: DebianImage, for builder: CheckpointBuilder, progress: BringUp) async throws {
        try image.check()
        let ids = try SubordinateIDs.current()
        let maker = LayerMaker(cache: builder.cache, progress: progress, ids: ids)
        let debian = try await maker.debian(image)
        var entries = debian + [try await maker.user(image.user, over: debian)]
        entries.append(try await maker.server(over: debian))
        entries.append(try await maker.offers(of: image, over: debian))
        if let folder = image.programs { entries.append(try await maker.programs(in: folder)) }
        self.ids = ids
        self.entries = entries
    }

    /// Builds only the Debian tree of an image, which is the part that takes long.
    package static func fetchDebian(of image: DebianImage, into cache: Cache, progress: BringUp) async throws
    {
        try image.check()
        _ = try await LayerMaker(cache: cache, progress: progress, ids: .current()).debian(image)
    }

    /// Uses any Debian tree of this user that is already in the cache; `entries` is empty if there is none.
    init(atHandIn cache: Cache) throws {
        let ids = try SubordinateIDs.current()
        let debian = try cache.entries(ofKind: "image").first { entry in
            var status = stat()
            return stat(Self.layer(in: entry.path), &status) == 0 && status.st_uid == ids.firstUser
        }
        self.ids = ids
        entries = debian.map { [$0] } ?? []
    }

    private struct LayerMaker {
        let cache: Cache
        let progress: BringUp
        let ids: SubordinateIDs

        /// The tree of a release, and the layer with the image's own packages if it has any.
        func debian(_ image: DebianImage) async throws -> [CacheEntry] {
            let stock = DebianImage.stockPackages
            let arguments = [image.suite] + stock
            let release = try await layer(
                "image", of: "\(arguments) \(Scripts.recipe)", step: "build the machines' image"
            ) { scripts, tree in
                ["bash", "\(scripts.folder)/image.sh", tree] + arguments
            }
            let own = Set(image.packages).subtracting(stock).sorted()
            guard !own.isEmpty else { return [release] }
            let packages = try await changes(
                "packages", by: PackageResources.mirror_sh + PackageResources.packages_sh,
                [String(decoding: PackageResources.customize_sh, as: UTF8.self)] + own, over: [release],
                step: "add the packages to the image")
            return [release, packages]
        }

        func user(_ name: String, over debian: [CacheEntry]) async throws -> CacheEntry {
            try await changes(
                "user", by: PackageResources.user_sh, [name], over: debian, step: "add the user to the image")
        }

        func server(over debian: [CacheEntry]) async throws -> CacheEntry {
            try await changes(
                "server", by: PackageResources.server_sh, [LabPlan.gateway, LabPlan.operatorAddress],
                over: debian, step: "give the image a server's settings")
        }

        func offers(of image: DebianImage, over debian: [CacheEntry]) async throws -> CacheEntry {
            try await changes(
                "offers", by: PackageResources.mirror_sh + PackageResources.offers_sh,
                [image.suite, DebianImage.offersFolder, DebianImage.mirrorList] + Set(image.offers).sorted(),
                over: debian,
                step: "make the sandbox's index of packages")
        }

        /// Runs a script on a Debian tree, which the script finds in `./root`, and returns its changes as a layer.
        private func changes(
            _ kind: String, by script: [UInt8], _ arguments: [String], over debian: [CacheEntry], step: String
        ) async throws -> CacheEntry {
            let command = ["bash", "-c", String(decoding: script, as: UTF8.self), kind] + arguments
            let keep = String(decoding: PackageResources.layer_sh, as: UTF8.self)
            // The key uses the tree's manifest, not its inputs, because the offered versions must match the tree as built.
            let inputs = "\(command) \(try debian.map { try FileDigest.sha256(of: $0.manifest) })"
            // Unlike other entries, this one grows. Each file is checked against Debian's index when it is used.
            let debs = try await cache.entry(kind: "debs", key: CacheKey()) { _ in }
            defer { withExtendedLifetime(debs) {} }
            return try await layer(kind, of: inputs, step: step) { scripts, tree in
                try ["bash", "-c", keep, "layer", tree, debs.path]
                    + scripts.withRoot(of: MachineFiles(layers: debian, disk: "\(tree).disk"), command)
            }
        }

        func programs(in folder: String) async throws -> CacheEntry {
            let copy = """
                cd "$0"
                find -L . -maxdepth 1 -type f -print0 |
                    tar --create --dereference --null --files-from=- --owner=0 --group=0 --mode=755 \\
                        --transform='s,^\\.,usr/local/bin,' | "$@"
                [ ! -d opt ] || tar --create --owner=0 --group=0 --mode=u+w,go=rX opt | "$@"
                """
            return try await layer("programs", of: folder, step: "add the programs to the image") {
                scripts, tree in
                ["bash", "-o", "pipefail", "-ec", copy, folder]
                    + scripts.machine("as-root", tree, "tar", "--extract", "--same-permissions")
            }
        }

        private func layer(
            _ kind: String, of inputs: String, step: String,
            command: (Scripts, _ tree: String) throws -> [String]
        ) async throws -> CacheEntry {
            var key = CacheKey()
            key.add("inputs", string: inputs)
            key.add("owners", string: "\(ids.firstUser) \(ids.firstGroup)")
            key.add("architecture", string: Architecture.host.rawValue)
            return try await cache.entry(
                kind: kind, key: key, progress: progress.note, timings: progress.timings
            ) { staging in
                let scripts = Scripts(in: staging)
                try scripts.write()
                let command = try command(scripts, ContainerImage.layer(in: staging))
                try await progress.step(step) { [ids] in
                    try await ImageRecipe(name: "for containers", command: command, over: ids).run(
                        progress: progress)
                }
                try FileManager.default.removeItem(atPath: scripts.folder)
            }
        }
    }
}

extension DebianImage {
    /// Refuses names that Debian's tools would take for options, paths or several words.
    func check() throws {
        func refuse(_ name: String, as kind: String) -> MachineError {
            MachineError("'\(name)' is not the name of \(kind)", next: "correct the profile's image")
        }
        guard suite.wholeMatch(of: /[a-z]+/) != nil else { throw refuse(suite, as: "a Debian release") }
        guard user.wholeMatch(of: /[a-z_][a-z0-9_-]*/) != nil, user != "root" else {
            throw refuse(user, as: "an ordinary user")
        }
        for package in packages + offers where package.wholeMatch(of: /[a-z0-9][a-zA-Z0-9+.:~=\/-]*/) == nil {
            throw refuse(package, as: "a Debian package")
        }
    }
}
