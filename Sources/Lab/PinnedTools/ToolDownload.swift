import Boundary
import DrillManifest
import Foundation
import Machines
import StrictYAML

/// Downloads some tools, and lays them out in `staging/tools`.
struct ToolDownload {
    typealias Tool = ProfileManifest.Tool
    typealias Pins = [String: ToolLock.Pin]

    let staging: String
    let architecture: Architecture
    let pins: Pins
    let progress: BringUp

    /// Downloads the tools, and returns their pins for the lock file.
    ///
    /// - Throws: `DrillError` with all downloads that have failed, so that one attempt shows everything that is missing.
    func fetch(_ tools: [Tool]) async throws -> Pins {
        for user in Tool.User.allCases {
            try HostFiles.makePrivateFolder("\(staging)/tools/\(user.rawValue)")
        }
        var downloaded = Pins()
        var failures: [DrillError] = []
        func attempt(_ download: () async throws -> Pins) async throws {
            do { downloaded.merge(try await download()) { $1 } } catch let failure as DrillError {
                try Task.checkCancellation()
                failures.append(failure)
            }
        }
        let packaged = tools.filter { $0.downloads(on: architecture).isEmpty && $0.libraries.isEmpty }
        if !packaged.isEmpty { try await attempt { try await fetch(packages: packaged) } }
        for tool in tools {
            if !tool.libraries.isEmpty { try await attempt { try await fetch(withLibraries: tool) } }
            let downloads = tool.downloads(on: architecture)
            for download in downloads { try await attempt { try await fetch(download, of: tool) } }
            if !downloads.isEmpty, failures.isEmpty { try layOut(tool, downloads.map(\.file)) }
        }
        guard let first = failures.first else { return downloaded }
        let list = failures.map { "\n  \($0)" }.joined()
        throw failures.count == 1 ? first : DrillError("\(failures.count) downloads have failed:\(list)")
    }

    /// Asks for each part of the tools that has no pin, and returns an error for those that cannot be had.
    ///
    /// A pin shows that its part was once downloaded for this processor.
    func lookUp(_ tools: [Tool]) async throws -> [DrillError] {
        var failures: [DrillError] = []
        let packages = tools.filter { $0.downloads(on: architecture).isEmpty }
            .flatMap { $0.keys(on: architecture) }.filter { pins[$0] == nil }
        if !packages.isEmpty {
            do { try await CondaForge.find(packages.map(spec), in: staging) } catch let failure as DrillError
            {
                failures.append(failure)
            }
        }
        for tool in tools {
            for download in tool.downloads(on: architecture) where pins[tool.key(of: download)] == nil {
                do {
                    try await MakersRelease(download: download, scratch: newScratchFolder()).find()
                } catch let failure as DrillError { failures.append(failure) }
            }
        }
        return failures
    }

    private func spec(of key: String) -> String {
        key.replacing("=", with: " ==") + (pins[key].map { " \($0.build)" } ?? "")
    }

    private func fetch(packages tools: [Tool]) async throws -> Pins {
        let packages = try await install(tools.map(\.key), in: staging)
        for tool in tools { try layOut(tool, packages[tool.key]?.files ?? []) }
        return packages.mapValues(\.pin)
    }

    private func fetch(withLibraries tool: Tool) async throws -> Pins {
        let scratch = try newScratchFolder()
        let opt = "\(staging)/tools/machines/opt"
        try HostFiles.makePrivateFolder(opt)
        let packages = try await install(
            [tool.key] + tool.libraries, in: scratch, runningIn: "/opt/\(tool.name)")
        // Remove `conda-meta`, because its records contain paths of the host.
        try FileManager.default.removeItem(atPath: "\(scratch)/prefix/conda-meta")
        try FileManager.default.moveItem(atPath: "\(scratch)/prefix", toPath: "\(opt)/\(tool.name)")
        return packages.mapValues(\.pin)
    }

    private func fetch(_ download: Tool.Release.Download, of tool: Tool) async throws -> Pins {
        let key = tool.key(of: download)
        let release = MakersRelease(download: download, scratch: try newScratchFolder())
        let digest = try await progress.step("download \(download.url)") {
            try await release.install(in: "\(staging)/prefix", pinned: pins[key]?.sha256)
        }
        return [key: .init(build: "release", sha256: digest)]
    }

    /// Installs packages, which are given and returned by `NAME=VERSION`.
    private func install(_ keys: [String], in folder: String, runningIn place: String? = nil) async throws
        -> [String: CondaForge.Package]
    {
        let specs = keys.map(spec)
        let packages = try await progress.step("download \(specs.count.counting("package")) from conda-forge")
        {
            try await CondaForge.install(specs, in: folder, runningIn: place)
        }
        return try keys.reduce(into: [:]) { installed, key in
            guard let package = packages[String(key.prefix { $0 != "=" })] else {
                throw DrillError("\(key) was not installed", next: "check its name under `tools`")
            }
            installed[key] = package
        }
    }

    private func newScratchFolder() throws -> String {
        let folder = "\(staging)/\(UUID().uuidString)"
        try HostFiles.makePrivateFolder(folder)
        return folder
    }

    /// Links a package's programs into its users' folders, and its other files below the operator's `prefix`.
    private func layOut(_ tool: ProfileManifest.Tool, _ files: [String]) throws {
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

extension CondaForge.Package {
    fileprivate var pin: ToolLock.Pin { .init(build: build, sha256: sha256) }
}

extension ProfileManifest.Tool {
    /// The names of all its parts in the lock file.
    func keys(on architecture: Architecture) -> [String] {
        let downloads = downloads(on: architecture)
        return downloads.isEmpty ? [key] + libraries : downloads.map(key(of:))
    }

    /// The files to download from the tool's makers; none if it comes from conda-forge.
    fileprivate func downloads(on architecture: Architecture) -> [Release.Download] {
        architecture == .arm64 ? arm64?.downloads ?? [] : []
    }

    fileprivate var key: String { "\(name)=\(version)" }

    fileprivate func key(of download: Release.Download) -> String { "\(key) \(download.file)" }
}
