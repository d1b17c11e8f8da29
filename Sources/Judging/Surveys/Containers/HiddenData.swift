/// Files of one volume or folder that are still stored, but that a container no longer sees.
struct HiddenData {
    /// The container of the first survey.
    let container: LabSurvey.Container
    /// The path at which that container had mounted the files.
    let point: String
    /// What has become of the first file; the remark is empty if it is no longer mounted.
    var miss: PathChange.Miss
    let files: [LabFile]

    /// The findings for a recovery, whose other rules report the files and the containers that are gone.
    static func findings(afterRecoveryFrom before: LabSurvey, to after: LabSurvey, churn: Churn)
        -> [SurveyComparison.ItemFinding]
    {
        // Listing all files takes time, and most recoveries keep each mount.
        guard before.mountsByContainer != after.mountsByContainer else { return [] }
        var search = Search(from: before, to: after)
        search.followsRemovedContainers = false
        let files = LabData(in: before).files.filter { !churn.isPassing($0.item) }
        let all = search.hidden(among: files) { search.laterFiles[$0.item.id] }
        return all.map(search.finding) + search.doubts
    }
}

extension HiddenData {
    /// Compares what the containers of two surveys see.
    struct Search {
        private typealias Container = LabSurvey.Container
        private typealias Miss = PathChange.Miss

        /// A file, or a folder within one whose files the survey does not list.
        private struct Sighting {
            let file: LabFile
            let later: LabFile
            /// Where it is stored now.
            let stored: String
            /// Where the container had it.
            let paths: [(path: String, point: String)]
        }

        private let before: LabSurvey
        private let after: LabSurvey
        /// The files of the later survey by their ids; empty if no container has had data.
        let laterFiles: [String: LabFile]
        /// Whether some container must still see the data of one that is gone.
        var followsRemovedContainers = true

        init(from before: LabSurvey, to after: LabSurvey) {
            self.before = before
            self.after = after
            let files = before.mountsByContainer.isEmpty ? [] : LabFile.all(in: after)
            laterFiles = Dictionary(files.map { ($0.item.id, $0) }) { first, _ in first }
        }

        /// One finding for each machine whose containers could not be read.
        var doubts: [SurveyComparison.ItemFinding] {
            before.items(.machine).compactMap { machine in
                failure(on: machine.place).map { .init(item: machine, doubt: .unknown($0.reason)) }
            }
        }

        /// Returns what each container no longer sees of some files.
        ///
        /// - Parameter locate: Finds a file in the later survey; nil if it is gone, which other rules report.
        func hidden(among files: [LabFile], locatedBy locate: (LabFile) -> LabFile?) -> [HiddenData] {
            guard !before.mountsByContainer.isEmpty else { return [] }
            // What a server no longer sees is missing from its tables.
            let readServers: Set<String?> = Set(before.items(.server).filter { $0.doubt == nil }.map(\.label))
            let located = files.filter { !readServers.contains($0.server) }.compactMap { file in
                locate(file).map { (file: file, later: $0) }
            }
            var found: [HiddenData] = []
            for container in before.containers ?? [] {
                guard let view = before.views?[container.id], !view.mountsOfData.isEmpty else { continue }
                let seen = located.flatMap { sightings(of: $0.file, now: $0.later, in: view) }
                found += hidden(from: container, with: view, among: seen).filter { new in
                    // Each replica has the same to say.
                    !found.contains { old in
                        old.container.title == container.title && old.files[0].root.id == new.files[0].root.id
                    }
                }
            }
            return found
        }

        /// Describes hidden data by counts alone, since the name of a file may be private.
        func finding(for hidden: HiddenData) -> SurveyComparison.ItemFinding {
            let root = hidden.files[0].root
            let ids = Set(hidden.files.map(\.item.id))
            let tables = before.items(.table).filter { $0.parentID.map(ids.contains) == true }
            let amount = (hidden.files.map(\.item) + tables).amountInWords ?? "the files"
            let verb = hidden.miss.doubt == nil ? "is" : "may be"
            let words =
                "\(verb) hidden from \(hidden.container.title), which had \(amount) in \(hidden.point)\(hidden.miss.remark)"
            return .init(
                item: before.items(.claim).first { $0.name == root.claim } ?? root,
                changes: [.hidden(from: hidden.container.workload, words: words)],
                doubt: hidden.miss.doubt.map { .undecided($0) })
        }

        private func failure(on machine: String) -> LabSurvey.Unread? {
            (before.unread + after.unread).first { $0.place == machine && $0.what == "mounts" }
        }

        private func sightings(of file: LabFile, now later: LabFile, in view: ContainerView) -> [Sighting] {
            let stored = file.stored
            var parts: Set<String> = [stored]
            if file.isFolder { parts.formUnion(view.mounts.compactMap(\.source)) }
            if file.item.count != nil { parts.formUnion((after.views ?? [:]).values.flatMap(\.covered)) }
            return parts.filter { $0.isAt(stored) }.sorted().compactMap { part in
                let paths = view.paths(of: part)
                guard !paths.isEmpty else { return nil }
                let place = later.stored + part.dropFirst(stored.count)
                return Sighting(file: file, later: later, stored: place, paths: paths)
            }
        }

        private func hidden(from container: Container, with view: ContainerView, among seen: [Sighting])
            -> [HiddenData]
        {
            let successors = successors(of: container)
            let misses: [Miss?]
            if successors.isEmpty {
                let mayBeUnread =
                    failure(on: container.place) != nil
                    || after.mayLack(.init(.container, container.name, in: container.place), unlike: before)
                guard followsRemovedContainers, !mayBeUnread else { return [] }
                misses = seen.map { isStillInUse($0) ? nil : Miss(remark: "; that container is gone") }
            } else {
                // One that does not run has no view, and is left to the checks of health.
                let each = successors.compactMap {
                    self.misses(among: seen, of: container, with: view, for: $0)
                }
                misses = seen.indices.map { index in
                    each.contains { $0[index] == nil } ? nil : each.first?[index] ?? nil
                }
            }
            let all = zip(seen, misses).compactMap { one, miss in miss.map { (one, $0) } }
            let missed = all.filter { $1.doubt == nil } + all.filter { $1.doubt != nil }
            let byRoot = Dictionary(grouping: missed) { $0.0.file.root.id }
            return byRoot.sorted { $0.key < $1.key }.map { _, own in
                var ids: Set<String> = []
                return HiddenData(
                    container: container, point: own[0].0.paths[0].point, miss: own[0].1,
                    files: own.map(\.0.file).filter { ids.insert($0.item.id).inserted })
            }
        }

        /// The later containers of which one must see the data: those of the same name, or else a renamed one.
        private func successors(of old: Container) -> [Container] {
            let present = (after.containers ?? []).filter { $0.place == old.place }
            let same = present.filter { $0.title == old.title }
            guard same.isEmpty else { return same }
            let oldTitles = Set((before.containers ?? []).filter { $0.place == old.place }.map(\.title))
            func isNew(_ container: Container) -> Bool { !oldTitles.contains(container.title) }
            let similar = present.filter {
                $0.program == old.program || ($0.workload == old.workload && isNew($0))
            }
            return similar.contains(where: isNew) ? similar : []
        }

        private func isStillInUse(_ seen: Sighting) -> Bool {
            // A unit sees all folders of its machine. A folder that was only read has had no owner.
            if seen.later.claim == nil, seen.file.services.isEmpty || !seen.later.services.isEmpty {
                return true
            }
            return (after.containers ?? []).contains {
                after.views?[$0.id]?.paths(of: seen.stored).isEmpty == false
            }
        }

        /// For each sighting, why the successor misses it, or else nil; nil if the successor does not run.
        private func misses(
            among seen: [Sighting], of old: Container, with oldView: ContainerView, for new: Container
        ) -> [Miss?]? {
            guard let view = after.views?[new.id] else { return nil }
            let moves = seen.map { one in
                view.paths(of: one.stored).flatMap { new in
                    one.paths.map { PathChange.Move(from: $0.path, to: new.path) }
                }
            }
            let change = PathChange(
                of: Array(moves.joined()), from: oldView, to: view, hasNewImage: old.image != new.image)
            return zip(seen, moves).map { one, own in
                guard let point = view.paths(of: one.stored).first?.point else { return Miss(remark: "") }
                if let same = own.first(where: { $0.old == $0.new }) {
                    let isLeft = change.hasLeft(same.new, in: point)
                    return isLeft ? Miss(remark: "; a setting now names another path instead") : nil
                }
                // The change may have moved the file itself, within a mount that has stayed.
                let throughOldMounts = oldView.paths(of: one.stored).map(\.path)
                if own.contains(where: { throughOldMounts.contains($0.new) }) { return nil }
                let reasons = own.compactMap(change.miss)
                guard reasons.count == own.count, var miss = reasons.first else { return nil }
                let place = point == one.paths[0].point ? "another folder there" : point
                miss.remark = "; that is now in \(place), and \(miss.remark)"
                return miss
            }
        }
    }
}

extension LabSurvey {
    fileprivate var mountsByContainer: [String: Set<ContainerView.Mount>] {
        var all: [String: Set<ContainerView.Mount>] = [:]
        for container in containers ?? [] {
            guard let view = views?[container.id], !view.mountsOfData.isEmpty else { continue }
            all["\(container.place): \(container.title)", default: []].formUnion(view.mounts)
        }
        return all
    }
}
