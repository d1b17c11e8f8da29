/// Which of a lab's data the fault of a case has destroyed, and which data of the same services no drill does.
package struct Destruction: Sendable {
    /// The labels of the parts of which nothing was left, and of those of which some files were.
    package private(set) var whole: [String] = [], partial: [String] = []
    /// For each service that has lost data, the places of its other data.
    package private(set) var neverDestroyed: [String: [String]] = [:]

    /// - Parameters:
    ///   - own: What the case's fault names. Only that shows which database of a server was emptied.
    ///   - others: What the faults of all other cases name.
    ///   - comparison: What it has only declared is not known to be back, and so does not count.
    package init(
        in before: LabSurvey, history: CaseHistory, own: Targets, others: Targets,
        comparison: SurveyComparison
    ) {
        let gone = comparison.destroyed
        guard !gone.isEmpty || !own.databases.isEmpty else { return }
        let made = history.afterBackup.items.filter { $0.kind == .file && $0.isExtra }
        let data = LabData(
            in: before, newBackups: Dictionary(grouping: made, by: \.place).mapValues { Set($0.map(\.path)) })
        let declared = Set(comparison.declared.flatMap { [$0.item.id, $0.item.parentID, $0.item.server] })
        var services = Set<String>()
        var left = [(part: LabData.Part, files: [LabFile])]()
        for part in data.parts {
            let lost = own.names(part) ? part.files : part.files.filter { gone.contains($0.item.id) }
            services.formUnion(lost.flatMap(\.services))
            if !own.names(part), !others.names(part) {
                left.append(
                    (
                        part,
                        part.files.filter { !gone.contains($0.item.id) && !own.has($0) && !others.has($0) }
                    ))
            }
            guard !lost.isEmpty || own.names(part) else { continue }
            let isDeclared = !declared.isDisjoint(with: [part.label] + part.files.map(\.item.id))
            if lost.count == part.files.count, !isDeclared {
                whole.append(part.label)
            } else {
                partial.append(part.label)
            }
        }
        for service in services {
            let places = left.flatMap { part, files -> [String] in
                let own = files.filter { $0.services.contains(service) }
                guard !own.isEmpty else { return [] }
                return own.count == part.files.count
                    ? [part.label] : data.paths(around: own).map { "\($0.machine): \($0.path)" }
            }
            if !places.isEmpty { neverDestroyed[service] = places }
        }
    }
}
