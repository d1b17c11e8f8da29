import Testing

@testable import Surveys

/// Which data a lab has, whose it is, and what a fault has left of it.
struct LabDataTests {
    private typealias Item = LabSurvey.Item

    private func item(
        _ kind: LabSurvey.Kind, _ name: String, owner: String = "app", worth: LabSurvey.Worth = .data
    ) -> Item {
        var item = Item(kind, "/srv/app/\(name)", in: "box")
        (item.within, item.isPeripheral, item.worth) = ("folder /srv/app", true, worth)
        item.trace = Trace(born: 1, written: kind == .file ? 1 : nil)
        item.facts = ["owner": "\(owner):\(owner)"].merging(
            kind == .file ? ["size": "9", "content": name] : [:]
        ) { $1 }
        return item
    }

    private func lab(without gone: String...) -> LabSurvey {
        var (unit, root) = (Item(.unit, "app.service", in: "box"), Item(.folder, "/srv/app", in: "box"))
        unit.about = ["users": "app"]
        (root.about, root.trace, root.isPeripheral) = (
            ["path": root.name, "machine": "box"], Trace(born: 1), true
        )
        let files = [
            item(.file, ".bash_logout", worth: .none), item(.folder, "locks"), item(.file, "notes"),
            item(.folder, "photos"),
            item(.file, "photos/1"), item(.file, "photos/2"), item(.folder, "pki"),
            item(.file, "pki/root", worth: .key),
            item(.folder, "saved"), item(.file, "saved/monday"), item(.file, "other", owner: "ann"),
        ]
        let left = files.filter { file in !gone.contains { file.name.isAt("/srv/app/\($0)") } }
        return LabSurvey(items: [Item(.machine, "box", in: "box"), unit, root] + left)
    }

    @Test func `a unit has what its user owns, without backups and what each user gets`() {
        let data = LabData(in: lab(), newBackups: ["box": ["/srv/app/saved/tuesday"]])
        let own = data.files.filter { $0.services == ["app on box"] }
        #expect(data.parts.map(\.label) == ["box: /srv/app"])
        #expect(data.paths(around: own).map(\.path) == ["/srv/app/notes", "/srv/app/photos", "/srv/app/pki"])
    }

    @Test func `a database without tables is named, except for the one that every server has`() {
        var table = Item(.table, "pages", in: "box")
        table.within = "database wiki"
        let server = Item(.server, "PostgreSQL", in: "box")
        let databases = ["postgres", "shop", "wiki"].map { name in
            var database = Item(.database, name, in: "box")
            (database.server, database.about) = (server.label, ["database": name])
            return database
        }
        let data = LabData(in: LabSurvey(items: [server, table] + databases))
        #expect(data.parts.map(\.label) == ["box: database wiki"])
        #expect(data.emptyDatabases == ["box: database shop"])
    }

    private func destruction(leaving afterFault: LabSurvey, others script: String = "") -> Destruction {
        var (history, others) = (CaseHistory(), Targets())
        (history.beforeFault, history.afterFault) = (lab(), afterFault)
        others.addPaths(in: script, on: "box")
        return Destruction(
            in: lab(), history: history, own: Targets(), others: others,
            comparison: SurveyComparison(from: lab(), to: lab(), history: history))
    }

    @Test func `the data of a service that no fault names is found`() {
        let found = destruction(
            leaving: lab(without: "notes"), others: "cd /srv; rm -r /srv/app/pki '/srv/app/saved/'*")
        #expect(found.whole == [] && found.partial == ["box: /srv/app"])
        #expect(found.neverDestroyed == ["app on box": ["box: /srv/app/photos"]])
    }

    @Test func `data counts as destroyed only if none of it was left`() {
        #expect(
            destruction(leaving: lab(without: "notes", "photos", "pki", "saved", "other")).whole == [
                "box: /srv/app"
            ])
        let unharmed = destruction(leaving: lab())
        #expect(unharmed.whole + unharmed.partial == [] && unharmed.neverDestroyed == [:])
    }

    @Test func `a lost key is said first, and what anybody can make again last`() {
        let found = SurveyComparison(from: lab(), to: lab(without: ".bash_logout", "locks", "notes", "pki"))
        #expect(found.differences.prefix(2).map(\.item.name) == ["/srv/app/pki", "/srv/app/notes"])
    }
}
