package import Basics
import Boundary
package import DrillManifest
package import Machines

/// A manifest's tools in the cache: downloaded once, outside any sandbox, and checked against `tools.lock`.
package struct ToolStore {
    let cache: Cache
    private let all: [ProfileManifest.Tool]
    private let lockFolder: String
    /// Whether the lock file is the user's, who must hear of an edit.
    private let isLockCommitted: Bool
    let architecture: Architecture

    package init(cache: Cache, manifest: ProfileManifest, architecture: Architecture = .host) {
        self.init(
            cache: cache, tools: manifest.tools, lockFolder: manifest.folder, isLockCommitted: true,
            architecture: architecture)
    }

    init(
        cache: Cache, tools: [ProfileManifest.Tool], lockFolder: String, isLockCommitted: Bool,
        architecture: Architecture = .host
    ) {
        self.cache = cache
        all = tools
        self.lockFolder = lockFolder
        self.isLockCommitted = isLockCommitted
        self.architecture = architecture
    }

    private var platform: String { architecture == .arm64 ? "linux-aarch64" : "linux-64" }

    /// The folders with the programs of the machines and of the operator; a folder is named after a digest of its content.
    package func fetch(progress: BringUp) async throws -> (machines: String, operator: String) {
        let tools = all.filter { !$0.isForPlans }
        // Also try the tools for plans now, so that one run reports everything that is missing and pins everything else.
        if try !HostFiles.isFolder(folder(of: tools, under: ToolLock(in: lockFolder))) {
            do { _ = try await fetchForPlans(progress: progress) } catch let error as DrillError {
                progress.note("warning: drills can run, but plans cannot: \(error)")
            }
        }
        let folder = try await fetch(tools, progress: progress)
        return ("\(folder)/machines", "\(folder)/operator")
    }

    /// Finds out which tools of the lab cannot be had for this processor, without downloading them.
    package func lookUp() async throws -> [DrillError] {
        let staging = try ToolStaging(in: cache)
        defer { staging.remove() }
        return try await ToolDownload(
            staging: staging.folder, architecture: architecture,
            pins: ToolLock(in: lockFolder).pins[platform] ?? [:],
            progress: BringUp(timings: cache.timings) { _ in }
        ).lookUp(all.filter { !$0.isForPlans })
    }

    /// The folder with the tools that only the gate `Plan` gets; nil if there are none.
    package func fetchForPlans(progress: BringUp) async throws -> String? {
        let tools = all.filter(\.isForPlans)
        return tools.isEmpty ? nil : try await fetch(tools, progress: progress) + "/operator"
    }

    private func fetch(_ tools: [ProfileManifest.Tool], progress: BringUp) async throws -> String {
        var lock = try ToolLock(in: lockFolder)
        if !HostFiles.isFolder(folder(of: tools, under: lock)) {
            let staging = try ToolStaging(in: cache)
            defer { staging.remove() }
            let download = ToolDownload(
                staging: staging.folder, architecture: architecture, pins: lock.pins[platform] ?? [:],
                progress: progress)
            let downloaded = try await download.fetch(tools)
            let named = all.flatMap { $0.keys(on: architecture) }
            if try lock.admit(downloaded, keeping: named, on: platform), isLockCommitted {
                // A run has written only the lock of its snapshot.
                let own = Snapshot.original(of: lockFolder)
                var ownLock = try ToolLock(in: own)
                try ownLock.admit(downloaded, keeping: named, on: platform)
                progress.note("wrote \(own)/\(ToolLock.fileName); commit it, or the gate accepts no verdict")
            }
            try staging.keep("tools", as: folder(of: tools, under: lock))
        }
        return folder(of: tools, under: lock)
    }

    private func folder(of tools: [ProfileManifest.Tool], under lock: ToolLock) -> String {
        var key = CacheKey()
        for (index, tool) in tools.enumerated() {
            let names = tool.keys(on: architecture)
            let pins = names.map { "\($0) \(lock.pins[platform]?[$0]?.sha256 ?? "unpinned")" }.joined(
                separator: " ")
            key.add(
                "\(index)", string: "\(pins) \(tool.users.map(\.rawValue).sorted()) \(tool.programs ?? [])")
        }
        return "\(cache.root)/tools/conda-\(key.digest.prefix(16))"
    }
}
