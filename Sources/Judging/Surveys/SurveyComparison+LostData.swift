extension SurveyComparison {
    /// Whether data is gone or damaged; a stopped service or another setting is no such loss.
    package var hasLostData: Bool {
        // What a server contains only seems to be gone while that server is down.
        let isServerDown = differences.contains { $0.item.kind == .server }
        return differences.contains { finding in
            finding.isOfData && finding.gravity <= .otherContent
                && !(isServerDown && finding.item.server != nil)
        }
    }
}

extension SurveyComparison.ItemFinding {
    fileprivate var isOfData: Bool {
        guard worth != .none, lapse == nil else { return false }
        return switch item.kind {
        case .database, .table, .keyspace, .dump, .claim, .volume, .folder, .repository, .mount, .secret: true
        case .file: !item.isConfiguration
        default: false
        }
    }
}
