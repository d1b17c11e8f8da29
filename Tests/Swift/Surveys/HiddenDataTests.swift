import Testing

@testable import Surveys

/// Which containers must still see which data.
///
/// Tests/Python/readers/test_views.py has real mounts.
struct HiddenDataTests {
    private typealias Item = LabSurvey.Item

    private struct Pod {
        var name = "web"
        var image = "web:1"
        /// The sources by their points.
        var mounts: [String: String?] = ["/data": "claim app/data:"]
        var edit: (inout ContainerView) -> Void = { _ in }
    }

    private static var backup: Pod { Pod(name: "backup", image: "restic:1") }
    private static let hidden =
        "kubernetes: claim app/data: is hidden from container web in pod app/web, which had 3 files in /data"

    /// A claim with three files in each of some folders.
    private static func claim(_ name: String = "data", folders: [String] = [""]) -> [Item] {
        var root = Item(.volume, "of claim app/\(name)", in: "kubernetes")
        root.about = ["machine": "box", "path": "/mnt/\(name)"]
        let files = folders.flatMap { folder in
            ["a", "b", "c"].map { content in
                var file = Item(.file, folder + content, in: "kubernetes")
                file.within = "volume \(root.name)"
                file.facts = ["content": content, "size": "9"]
                return file
            }
        }
        return [Item(.claim, "app/\(name)", in: "kubernetes"), root] + files
    }

    private func lab(_ pods: Pod..., items: [Item] = claim()) -> LabSurvey {
        var survey = LabSurvey(items: [Item(.machine, "box", in: "box")] + items)
        survey.containers = pods.map {
            .init(
                id: $0.name, place: "kubernetes", workload: "app/\($0.name)", name: $0.name, image: $0.image)
        }
        survey.views = Dictionary(
            uniqueKeysWithValues: pods.map { pod in
                var view = ContainerView(mounts: pod.mounts.map { .init(point: $0.key, source: $0.value) })
                pod.edit(&view)
                return (pod.name, view)
            })
        return survey
    }

    private func losses(from before: LabSurvey? = nil, to after: LabSurvey, allowing entries: [String] = [])
        -> [String]
    {
        let kept = KeptData(from: before ?? lab(Pod()), to: after, origins: Origins(), churn: Churn())
        let found = SurveyComparison(of: kept, churn: Churn(), allowing: entries)
        #expect(!found.isIncomplete)
        return Effect.all(.lost, of: found.differences + found.unseen).map { "\($0.what): \($0.detail)" }
    }

    @Test(
        arguments: [
            ["/data": "claim app/data:/db"], ["/data": "claim app/other:"], ["/data": nil], [:],
        ] as [[String: String?]])
    func `a pod must see its files, even if another one does`(mounts: [String: String?]) {
        #expect(
            losses(from: lab(Pod(), Self.backup), to: lab(Pod(mounts: mounts), Self.backup)) == [Self.hidden])
    }

    @Test func `a mount hides only what it covers`() {
        let items = Self.claim(folders: ["old/"])
        func covering(_ point: String) -> [String] {
            let pod = Pod(mounts: ["/data": "claim app/data:", point: nil])
            return losses(from: lab(Pod(), items: items), to: lab(pod, items: items))
        }
        #expect(covering("/data/old") == [Self.hidden])
        #expect(covering("/data/tmp") == [])
    }

    @Test func `a volume whose files are only counted is known by its folders`() {
        var items = Self.claim(folders: [])
        items[1].count = 20_000
        items[1].rows = Checksums(values: [])
        func count(from old: Pod, to new: Pod) -> Int {
            losses(from: lab(old, items: items), to: lab(new, items: items)).count
        }
        let one = Pod(mounts: ["/data": "claim app/data:/one"])
        #expect(count(from: one, to: one) == 0)
        #expect(count(from: one, to: Pod(mounts: ["/data": "claim app/data:/two"])) == 1)
        var covering = Pod(mounts: ["/data": "claim app/data:", "/data/one": nil])
        #expect(count(from: Pod(), to: covering) == 0)
        covering.edit = { $0.covered = ["claim app/data:/one"] }
        #expect(count(from: Pod(), to: covering) == 1)
    }

    @Test func `files may be moved or copied to where the pod sees them, and nowhere else`() {
        let inFolder = Pod(mounts: ["/data": "claim app/data:/db"])
        #expect(losses(to: lab(inFolder, items: Self.claim(folders: ["db/"]))) == [])
        #expect(losses(to: lab(inFolder, items: Self.claim(folders: ["", "db/"]))) == [])
        #expect(losses(to: lab(inFolder, items: Self.claim(folders: ["old/"]))) == [Self.hidden])
        let swapped = Pod(mounts: ["/data": "claim app/new:"])
        #expect(losses(to: lab(swapped, items: Self.claim() + Self.claim("new"))) == [])
        #expect(losses(to: lab(Pod(), items: Self.claim(folders: ["sorted/"]))) == [])
    }

    @Test func `a claim that can no longer be read is reported once`() {
        var after = lab(Pod(mounts: [:]), items: [Item(.claim, "app/data", in: "kubernetes")])
        after.items[1].about = ["volume": "pv"]
        after.nameWhatNoReaderReached()
        #expect(losses(to: after) == [Self.hidden])
    }

    @Test func `a workload may be renamed or removed while its data is seen`() {
        let before = lab(Pod(), Self.backup)
        #expect(losses(from: before, to: lab(Pod(name: "site", image: "web:2"), Self.backup)) == [])
        #expect(losses(from: before, to: lab(Pod())) == [])
        let renamed = Pod(name: "site", mounts: ["/data": "claim app/data-site:"])
        #expect(losses(from: before, to: lab(renamed, Self.backup)) == [Self.hidden])
        #expect(losses(to: lab()) == [Self.hidden + "; that container is gone"])
    }

    @Test func `a mount may move only together with its program`() {
        func reasons(image: String = "web:1", _ edit: @escaping (inout ContainerView) -> Void) -> [String] {
            let moved = Pod(image: image, mounts: ["/store": "claim app/data:"], edit: edit)
            return losses(from: lab(Pod(edit: { $0.named = ["/data"] })), to: lab(moved)).map {
                $0.replacing(Self.hidden + "; that is now in /store, and ", with: "")
            }
        }
        #expect(reasons { $0.named = ["/store"] } == [])
        #expect(reasons { $0.named = ["/store/a"] } == [])
        #expect(reasons { $0.open = ["/store/a"] } == [])
        #expect(reasons { _ in } == ["no setting names the new path"])
        #expect(reasons(image: "web:2") { $0.named = ["/data"] } == ["a setting still names the old path"])
        let misspelt = reasons { view in
            view.named = ["/store"]
            view.written = ["/data"]
        }
        #expect(misspelt == ["the program still writes to the old path"])
    }

    private func comparison(from before: LabSurvey, to after: LabSurvey, origins: Origins = Origins())
        -> SurveyComparison
    {
        let kept = KeptData(from: before, to: after, origins: origins, churn: Churn())
        return SurveyComparison(of: kept, churn: Churn(), allowing: [])
    }

    @Test func `a new setting or a new image does not show that the program has followed its mount`() {
        func doubts(image: String = "web:1", _ settings: [String: Set<String>]) -> [String] {
            let before = lab(Pod(edit: { $0.settings = ["FILES": ["/data"]] }))
            let moved = Pod(image: image, mounts: ["/store": "claim app/data:"]) { $0.settings = settings }
            let found = comparison(from: before, to: lab(moved))
            #expect(found.differences.isEmpty)
            return found.unseen.compactMap { $0.doubt?.words }
        }
        #expect(doubts(["FILES": ["/store"]]) == [])
        #expect(doubts(["FILE": ["/store"]]) == ["so it is not known whether the program reads it"])
        #expect(doubts(image: "web:2", [:]) == ["so it is not known whether the new image looks there"])
    }

    @Test func `an empty volume that loses its mount is unproven`() {
        let items = Self.claim(folders: [])
        func found(_ pod: Pod) -> SurveyComparison {
            comparison(from: lab(Pod(), items: items), to: lab(pod, items: items))
        }
        #expect(!found(Pod(image: "web:2")).hasFindings)
        let dropped = found(Pod(mounts: ["/data": nil]))
        #expect(dropped.differences.isEmpty)
        #expect(dropped.unseen.map { $0.doubt?.words } == ["but it is empty in the lab"])
    }

    @Test func `a claim that its only job no longer mounts is unproven, unless it has the backups`() {
        func cluster(mountedBy jobs: String) -> LabSurvey {
            var items = Self.claim() + [Item(.cronJob, "app/import", in: "kubernetes")]
            items[0].about = ["jobs": jobs]
            return lab(items: items)
        }
        let before = cluster(mountedBy: "app/import")
        #expect(!comparison(from: before, to: before).hasFindings)
        #expect(!comparison(from: before, to: cluster(mountedBy: "app/import-v2")).hasFindings)
        #expect(
            comparison(from: before, to: cluster(mountedBy: "")).unseen.map(\.words) == [
                "kubernetes: claim app/data is no longer mounted by the job app/import, "
                    + "and it is not known whether that job needs its files"
            ])
        var origins = Origins()
        origins.backups = ["box": ["/mnt/data/dump.sql"]]
        #expect(!comparison(from: before, to: cluster(mountedBy: ""), origins: origins).hasFindings)
    }

    @Test func `a setting may not move without its mount, but it may be left to its default`() {
        func naming(_ paths: Set<String>) -> [String] {
            losses(from: lab(Pod(edit: { $0.named = ["/data"] })), to: lab(Pod(edit: { $0.named = paths })))
        }
        #expect(naming(["/data/v2"]) == [Self.hidden + "; a setting now names another path instead"])
        #expect(naming([]) == [])
        #expect(naming(["/data", "/etc/ssl"]) == [])
    }

    @Test func `a dropped subPath fails, also with a new image`() {
        let items = Self.claim(folders: ["db/"])
        let before = lab(Pod(mounts: ["/data": "claim app/data:/db"]), items: items)
        #expect(
            losses(from: before, to: lab(Pod(image: "web:2"), items: items)) == [
                Self.hidden + "; that is now in another folder there, and no setting names the new path"
            ])
        #expect(losses(from: before, to: lab(Pod(edit: { $0.named = ["/data/db"] }), items: items)) == [])
    }

    @Test func `the entry for a dropped mount excuses no lost file`() {
        let entries = ["kubernetes: only use by app/web of claim app/data"]
        #expect(losses(to: lab(Pod(mounts: [:])), allowing: entries) == [])
        let fewer = lab(Pod(mounts: [:]), items: Self.claim().dropLast())
        #expect(
            losses(to: fewer, allowing: entries) == ["kubernetes: file c (volume of claim app/data): deleted"]
        )
    }

    @Test func `mounts that cannot be read are no loss, and no pass`() {
        var after = lab(Pod())
        after.views = [:]
        after.unread = [.init(place: "box", what: "mounts", kinds: [], reason: "no room")]
        #expect(
            losses(to: after).map { $0.hasPrefix("box: machine box: has files that could not") } == [true])
    }

    @Test func `after a recovery, hidden data is a difference`() {
        let found = SurveyComparison(from: lab(Pod()), to: lab(Pod(mounts: ["/data": nil])))
        #expect(found.differences.map(\.isHidden) == [true])
    }
}
