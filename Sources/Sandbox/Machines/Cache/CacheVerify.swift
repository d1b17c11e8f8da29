extension Cache {
    /// Checks whether a finished entry's files are still as they were built.
    ///
    /// - Parameter deep: Whether to read the contents of all files (about 1.4 GB a second), not only of those whose
    ///   time has changed.
    /// - Returns: What is wrong with it; nil if nothing is.
    package func damage(of item: CacheListing, deep: Bool) async throws -> String? {
        // The lock keeps others from pruning the entry during the check. An entry that was pruned since it was listed
        // does not count as damaged.
        let place = CachePlace(root: root, kind: item.kind, key: item.name)
        let use = try FileLock.attempt(place.lock, .shared)
        defer { use?.release() }
        guard exists(item.path) else { return nil }
        return try await Manifest.damage(of: item.path, key: item.name, deep: deep)
    }

    /// Sets a damaged entry aside, so that the next start builds it again.
    ///
    /// A start checks only sizes and times, so it could miss damage that a deep check finds.
    ///
    /// - Returns: Whether the entry was set aside; false if it is in use, or was removed or rebuilt since it was
    ///   checked.
    package func setAside(_ item: CacheListing, deep: Bool) async throws -> Bool {
        let place = CachePlace(root: root, kind: item.kind, key: item.name)
        guard exists(place.folder), let lock = try FileLock.attempt(place.lock, .exclusive) else {
            return false
        }
        defer { lock.release() }
        guard exists(place.folder), try await damage(of: item, deep: deep) != nil else { return false }
        try await place.setAside()
        return true
    }
}
