extension LabSurvey {
    /// The name of the file of WAL that each PostgreSQL server has last reported as archived.
    package var archivedSegments: [String] { items(.server).compactMap { $0.about["segment"] } }

    /// Notes which of the ``archivedSegments`` are in the names of these files.
    package mutating func noteSegments(among paths: [String]) {
        for index in items.indices {
            guard let segment = items[index].about["segment"] else { continue }
            items[index].about["segment is found"] = String(paths.contains { $0.contains(segment) })
        }
    }
}

extension LabSurvey.Item {
    /// Nil unless this is a server that has archived a segment.
    var isSegmentFound: Bool? { about["segment is found"].flatMap(Bool.init) }
}
