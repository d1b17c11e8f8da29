import Boundary
package import DrillManifest
import Foundation
package import Machines
import StrictYAML

/// A manifest's tools in the cache: downloaded once, outside any sandbox, and checked against `tools.lock`.
package struct ToolStore {
    let cache: Cache
    let manifest: ProfileManifest
    let architecture: Architecture

    package init(cache: Cache, manifest: ProfileManifest, architecture: Architecture = .host) {
        (self.cache, self.manifest, self.architecture) = (cache, manifest, architecture)
    }

    private var platform: String { architecture == .arm64 ? "linux-aarch64" : "linux-64" }

    /// The folders with the programs of the machines and of the operator; a folder's name stands for its content.
    package func fetch(progress: BringUp) async throws -> (machines: String, operator: String) {
        var lock = try ToolLock(in: manifest.folder)
        if !HostFiles.isFolder(folder(under: lock)) {
            let downloads = try ToolStaging(in: cache)
            defer { downloads.remove() }
            let downloaded = try await download(
                into: downloads.folder, pins: lock.pins[platform] ?? [:], progress: progress)
            if try lock.admit(downloaded, on: platform) {
                progress.note(
                    "wrote \(manifest.folder)/\(ToolLock.fileName); commit it, or the gate accepts no verdict"
                )
            }
            try downloads.keep("tools", as: folder(under: lock))
        }
        return ("\(folder(under: lock))/machines", "\(folder(under: lock))/operator")
    }

    private func release(of tool: ProfileManifest.Tool) -> ProfileManifest.Tool.Release? {
        architecture == .arm64 ? tool.arm64 : nil
    }

    /// Downloads all tools, lays them out in `staging/tools`, and returns what the lock file is to say of them.
    private func download(into staging: String, pins: [String: ToolLock.Pin], progress: BringUp) async throws
        -> [String: ToolLock.Pin]
    {
        for user in ProfileManifest.Tool.User.allCases {
            try HostFiles.makePrivateFolder("\(staging)/tools/\(user.rawValue)")
        }
        var downloaded: [String: ToolLock.Pin] = [:]
        /// Installs packages, which are given as `NAME=VERSION`, and pins them; returns their files in that order.
        func install(_ keys: [String], in folder: String, runningIn place: String? = nil) async throws
            -> [[String]]
        {
            let specs = keys.map { $0.replacing("=", with: " ==") + (pins[$0].map { " \($0.build)" } ?? "") }
            let packages = try await progress.step("download \(specs.count) packages from conda-forge") {
                try await CondaForge.install(specs, in: folder, runningIn: place)
            }
            return try keys.map { key in
                guard let package = packages[String(key.prefix { $0 != "=" })] else {
                    throw DrillError("\(key) was not installed", next: "check its name under `tools`")
                }
                downloaded[key] = .init(build: package.build, sha256: package.sha256)
                return package.files
            }
        }
        let packaged = manifest.tools.filter { release(of: $0) == nil && $0.libraries.isEmpty }
        if !packaged.isEmpty {
            for (tool, files) in zip(packaged, try await install(packaged.map(\.key), in: staging)) {
                try layOut(tool, files, in: staging)
            }
        }
        for tool in manifest.tools where !tool.libraries.isEmpty {
            let (scratch, opt) = ("\(staging)/\(UUID().uuidString)", "\(staging)/tools/machines/opt")
            for folder in [scratch, opt] { try HostFiles.makePrivateFolder(folder) }
            _ = try await install([tool.key] + tool.libraries, in: scratch, runningIn: "/opt/\(tool.name)")
            // Its records name the host's folders.
            try FileManager.default.removeItem(atPath: "\(scratch)/prefix/conda-meta")
            try FileManager.default.moveItem(atPath: "\(scratch)/prefix", toPath: "\(opt)/\(tool.name)")
        }
        for tool in manifest.tools {
            guard let downloads = release(of: tool)?.downloads else { continue }
            for download in downloads {
                let (key, scratch) = (tool.key(of: download), "\(staging)/\(UUID().uuidString)")
                try HostFiles.makePrivateFolder(scratch)
                let digest = try await progress.step("download \(download.url)") {
                    try await MakersRelease(download: download, scratch: scratch).install(
                        in: "\(staging)/prefix", pinned: pins[key]?.sha256)
                }
                downloaded[key] = .init(build: "release", sha256: digest)
            }
            try layOut(tool, downloads.map(\.file), in: staging)
        }
        return downloaded
    }

    private func folder(under lock: ToolLock) -> String {
        var key = CacheKey()
        for (index, tool) in manifest.tools.enumerated() {
            let names = release(of: tool)?.downloads.map(tool.key(of:)) ?? [tool.key] + tool.libraries
            let pins = names.map { "\($0) \(lock.pins[platform]?[$0]?.sha256 ?? "unpinned")" }.joined(
                separator: " ")
            key.add(
                "\(index)", string: "\(pins) \(tool.users.map(\.rawValue).sorted()) \(tool.programs ?? [])")
        }
        return "\(cache.root)/tools/conda-\(key.digest.prefix(16))"
    }

    /// Links a package's programs into its users' folders, and its other files below the operator's `prefix`.
    private func layOut(_ tool: ProfileManifest.Tool, _ files: [String], in staging: String) throws {
        let offered = files.compactMap { $0.wholeMatch(of: /bin\/([^\/.][^\/]*)/).map { String($0.1) } }
        for program in tool.programs ?? [] where !offered.contains(program) {
            throw tool.node.error(
                "`\(tool.name)` has no program `\(program)`; \(NearestName.hint(for: program, among: offered))"
            )
        }
        var links = tool.users.flatMap { user in
            (tool.programs ?? offered).map { ("bin/\($0)", "\(user.rawValue)/\($0)") }
        }
        if tool.users.contains(.operator) {
            links += files.filter { !$0.hasPrefix("bin/") }.map { ($0, "operator/prefix/\($0)") }
        }
        for (source, target) in links {
            let source = URL(filePath: "\(staging)/prefix/\(source)").resolvingSymlinksInPath().path
            let target = URL(filePath: "\(staging)/tools/\(target)")
            // A link may lead into a dependency, which is not installed.
            guard FileManager.default.fileExists(atPath: source), !HostFiles.isFolder(source) else {
                continue
            }
            try HostFiles.makePrivateFolder(target.deletingLastPathComponent().path)
            try? FileManager.default.removeItem(at: target)
            try FileManager.default.linkItem(atPath: source, toPath: target.path)
        }
    }
}

extension ProfileManifest.Tool {
    /// Its name in the lock file.
    fileprivate var key: String { "\(name)=\(version)" }

    /// That of one of its makers' files.
    fileprivate func key(of download: Release.Download) -> String { "\(key) \(download.file)" }
}
