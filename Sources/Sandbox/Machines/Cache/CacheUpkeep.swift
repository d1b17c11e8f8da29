import Boundary
package import Foundation

/// One thing in the cache that takes space.
package struct CacheListing: Sendable, Hashable {
    /// What state it is in.
    package enum State: String, Sendable {
        /// Finished and not in use.
        case ready
        /// Used by a living process.
        case inUse = "in use"
        /// Being built by a living process.
        case building
        /// Left by a process that died, or set aside as damaged; it only takes up space.
        case left = "left over"
    }

    /// What it is: `image`, `provisioned`, `checkpoint`.
    package let kind: String
    /// Its folder's name: the beginning of the digest of what went into it.
    package let name: String
    /// Its state when it was looked at.
    package let state: State
    /// The space that it takes on the disk, in bytes; holes in sparse files do not count.
    package let bytes: Int64
    /// When it was last used or built.
    package let lastUsed: Date
    /// Its folder.
    package let path: String
}

/// What to remove from the cache.
package enum CachePrune: Sendable {
    /// Everything that is not in use.
    case all
    /// What has not been used for this long.
    case unused(for: Duration)
    /// The least recently used entries, until the rest takes at most this many bytes.
    case keeping(bytes: Int64)
}

extension Cache {
    /// Everything in the cache, most recently used first.
    package func list() throws -> [CacheListing] {
        try folders(of: root).flatMap { kind in
            try folders(of: "\(root)/\(kind)").compactMap { try listing(kind: kind, name: $0) }
        }.sorted { $0.lastUsed > $1.lastUsed }
    }

    /// The finished entries of one kind, whatever went into them.
    package func entries(ofKind kind: String) throws -> [CacheEntry] {
        let names = (try? folders(of: "\(root)/\(kind)")) ?? []
        return try names.filter { $0.count == CachePlace.nameLength }.sorted().compactMap { name in
            let place = CachePlace(root: root, kind: kind, key: name)
            guard let use = try FileLock.attempt(place.lock, .shared),
                exists("\(place.folder)/\(Manifest.name)")
            else { return nil }
            return CacheEntry(place: place, use: use)
        }
    }

    /// Removes what the policy selects and what was left over, but nothing that is in use or being built.
    ///
    /// - Returns: What was removed.
    package func prune(_ policy: CachePrune) async throws -> [CacheListing] {
        let listed = try list()
        var kept = listed.reduce(0) { $0 + $1.bytes }
        var removed: [CacheListing] = []
        for item in listed.reversed() {
            let goes =
                switch policy {
                case .all: true
                case .unused(let age): item.lastUsed.timeIntervalSinceNow < -(age / .seconds(1))
                case .keeping(let bytes): kept > bytes
                }
            guard goes || item.state == .left, try await remove(item) else { continue }
            kept -= item.bytes
            removed.append(item)
        }
        return removed
    }

    /// Removes half-built entries, and those that were used longest ago until the cache is within its limit.
    func makeRoom() async {
        let listed = (try? list()) ?? []
        var bytes = listed.reduce(0) { $0 + $1.bytes }
        for item in listed.reversed() {
            // After an edit the key is a new one, so no later build would replace a half-built entry.
            let isHalfBuilt = item.state == .left && item.name.hasSuffix(".staging")
            // A run lets go of its entries between two steps, and must then find them again.
            let isOld = item.lastUsed.timeIntervalSinceNow < -3600
            guard isHalfBuilt || bytes > limit && isOld, (try? await remove(item)) == true else { continue }
            bytes -= item.bytes
        }
    }

    func listing(kind: String, name: String) throws -> CacheListing? {
        let stem = String(name.prefix { $0 != "." })
        // Skips folders that are not cache entries, such as the tools that `Scripts/setup.sh` keeps here.
        guard stem.count == CachePlace.nameLength, stem.allSatisfy(\.isHexDigit) else { return nil }
        let path = "\(root)/\(kind)/\(name)"
        let lock = "\(root)/\(kind)/\(stem).lock"
        let finished = name == stem && exists("\(path)/\(Manifest.name)")
        let free = try FileLock.attempt(lock, .exclusive)
        free?.release()
        let state: CacheListing.State =
            switch (free == nil, finished) {
            case (true, true): .inUse
            case (true, false): name.hasSuffix(".damaged") ? .left : .building
            case (false, true): .ready
            case (false, false): .left
            }
        // Another process may be removing the entry, with its lock file.
        let used = try? FileManager.default.attributesOfItem(atPath: lock)[.modificationDate] as? Date
        return CacheListing(
            kind: kind, name: name, state: state, bytes: Disk.bytesOnDisk(path),
            lastUsed: used ?? .distantPast, path: path)
    }

    /// Removes an item, unless it is in use by now; returns whether it is gone.
    package func remove(_ item: CacheListing) async throws -> Bool {
        let place = CachePlace(root: root, kind: item.kind, key: String(item.name.prefix { $0 != "." }))
        guard let lock = try FileLock.attempt(place.lock, .exclusive) else { return false }
        defer { lock.release() }
        // Another process may have removed it since it was listed: it takes no space any more.
        guard exists(item.path) else { return true }
        if item.path == place.folder {
            // A prune that was killed halfway may have left this folder, and then the rename below would fail.
            if exists(place.removed) { try await Disk.remove(place.removed) }
            // Renamed first, so that a prune that is killed halfway leaves no entry that looks whole.
            guard rename(place.folder, place.removed) == 0 else { return false }
            try await Disk.remove(place.removed)
            lock.remove()
        } else {
            try await Disk.remove(item.path)
        }
        return true
    }

    private func folders(of path: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path).filter {
            HostFiles.isFolder("\(path)/\($0)")
        }
    }
}
