extension LabSurvey {
    /// Whether every filled table or keyspace of `servers` still has some data in `later`.
    ///
    /// The result is false if none was filled to begin with.
    package func hasData(of servers: [Item], in later: LabSurvey) -> Bool {
        let serverLabels: Set<String?> = Set(servers.map(\.label))
        let laterItems = later.itemsByID
        let filledItems = items.filter { item in serverLabels.contains(item.server) && (item.count ?? 0) > 0 }
        guard !filledItems.isEmpty else { return false }
        return filledItems.allSatisfy { item in (laterItems[item.id]?.count ?? 0) > 0 }
    }

    /// Whether a later survey lacks any data, or shows data with another owner or mode.
    ///
    /// The test records that a drill writes do not count.
    package func hasLostData(in later: LabSurvey) -> Bool {
        SurveyComparison(from: self, to: later).differences.contains { finding in
            let item = finding.item
            let isService = item.kind.starts
            let isCounter = item.kind == .sequence
            if isService || isCounter || item.hasTestRecordsOfDrill { return false }
            // A changed value in a row or a file is no loss, because a running app changes values too.
            let hasOnlyChangedRows = finding.isOfRecords && !finding.hasShrunk
            let hasOnlyChangedContent = finding.gravity == .otherContent
            return !hasOnlyChangedRows && !hasOnlyChangedContent
        }
    }

    /// For each machine, the paths of the text files in `/etc`.
    ///
    /// Two kinds of file are left out: the unedited files of packages, and files that identify the machine, such as its
    /// SSH host keys.
    package var settings: [String: [String]] {
        var paths: [String: [String]] = [:]
        for file in items(.file) where file.name.hasPrefix("/etc/") {
            guard file.lines != nil, file.about["identity"] == nil else { continue }
            paths[file.place, default: []].append(file.name)
        }
        return paths
    }

    package func caches(on machine: String) -> [String] {
        let caches = items.filter { item in item.looksLike == .cache && item.place == machine }
        return caches.map(\.path)
    }

    /// Returns the paths where database servers store their data, on `machine` or in Kubernetes.
    package func rewrittenPaths(on machine: String) -> [String] {
        let rewritten = items.filter { item in
            item.isStorageOfServer && [machine, "kubernetes"].contains(item.place)
        }
        return rewritten.map(\.path)
    }
}
