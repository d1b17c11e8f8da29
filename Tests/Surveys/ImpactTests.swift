import Foundation
import Testing

@testable import Surveys

/// What counts as hit by a case, and the state in which that ends.
struct ImpactTests {
    private typealias Item = LabSurvey.Item

    /// A machine whose first survey is at second 100, with two folders that the manifest does not name.
    private func lab(_ items: Item..., boot: String = "1") -> LabSurvey {
        var machine = Item(.machine, "box", in: "box", states: [.runs])
        machine.about = ["time": "100000000000", "boot": boot]
        let roots = ["/etc/app", "/srv/app"].map { path in
            var root = Item(.folder, path, in: "box")
            (root.about, root.trace, root.isExtra) = (["path": path, "machine": "box"], Trace(born: 1), true)
            return root
        }
        return LabSurvey(items: [machine] + roots + items)
    }

    private func file(
        _ path: String, _ content: String = "a", born: Int = 1, written: Int? = nil, modified: Int = 50
    )
        -> Item
    {
        var file = Item(.file, path, in: "box")
        (file.within, file.isExtra) = ("folder \(path.prefix(8))", true)
        file.facts = ["content": content, "type": "file"]
        file.trace = Trace(
            born: born, written: written ?? born, size: 100, modified: modified * 1_000_000_000)
        return file
    }

    /// A folder that a program rewrites, with these numbered files.
    private func log(_ files: UInt32..., born: Int = 1, of server: String? = nil) -> Item {
        var log = Item(.folder, "/srv/app/wal", in: "box")
        (log.within, log.isExtra, log.isWhole, log.server) = ("folder /srv/app", true, true, server)
        log.about = ["path": log.name, "digest": "\(files)"]
        log.trace = Trace(born: born, written: Int(files.last ?? 0), files: Checksums(values: files))
        return log
    }

    private func server(doubt: String? = nil) -> Item {
        var server = Item(.server, "PostgreSQL", in: "box", states: [.runs])
        (server.about, server.doubt) = (["clients": "psql"], doubt)
        return server
    }

    private func compare(
        _ before: LabSurvey, atFault: LabSurvey? = nil, _ after: LabSurvey, churn: Churn = Churn(),
        allowing patterns: [String] = [], baselines: [String] = [],
        adjust: (inout CaseHistory) -> Void = { _ in }
    ) -> SurveyComparison {
        var history = CaseHistory()
        (history.beforeFault, history.afterFault) = (before, atFault ?? before)
        adjust(&history)
        return SurveyComparison(
            from: before, to: after, churn: churn, allowing: patterns, baselines: baselines, history: history)
    }

    private func states(_ comparison: SurveyComparison) -> [String: SurveyComparison.Account.State] {
        Dictionary(uniqueKeysWithValues: comparison.accounts.map { ($0.subject, $0.state) })
    }

    @Test func `a deleted file is back, different or declared, and only schema 4 fails for it`() {
        let (before, other) = (lab(file("/etc/app/key")), lab(file("/etc/app/key", "b", born: 2)))
        #expect(compare(before, before).accounts.isEmpty)
        let restored = compare(before, atFault: lab(), lab(file("/etc/app/key", born: 2)))
        #expect(states(restored) == ["box: folder /etc/app": .back])
        let changed = compare(before, atFault: lab(), other)
        #expect(changed.differences.summary == "box: file /etc/app/key has another content")
        #expect(changed.withoutExtras.differences.isEmpty)
        let declared = compare(before, atFault: lab(), other, allowing: ["box: folder /etc/app"])
        #expect(states(declared) == ["box: folder /etc/app": .declared])
    }

    @Test func `a folder that its program rewrites counts only if it was hit, and then as a whole`() {
        let (before, label) = (lab(log(1, 2)), "box: folder /srv/app/wal")
        let churn = Churn(from: before, to: lab(log(2, 3)))
        #expect(compare(before, atFault: lab(log(2, 3)), lab(log(2, 4)), churn: churn).accounts.isEmpty)
        for atFault in [lab(), lab(log(2))] {
            let found = compare(before, atFault: atFault, lab(log(2, 3)), churn: churn)
            #expect(found.differences.isEmpty && found.declaration == "mayDiffer: [\"\(label)\"]")
            #expect(states(found) == ["box: folder /srv/app": .notSeen] && found.withoutExtras.unseen.isEmpty)
        }
        #expect(
            compare(before, lab(log(7, born: 2)), churn: churn).unseen.count == 1, "the section replaced it")
        #expect(compare(before, atFault: lab(), lab()).differences.summary == "\(label) is gone")
        let checked = compare(before, atFault: lab(), lab(log(7, born: 2)), baselines: [label])
        #expect(checked.accounts.map(\.detail) == ["by a baseline command"])
    }

    @Test func `a server that cannot be read is not seen if it was hit, and otherwise no finding`() {
        let (label, locked) = (server().label, server(doubt: "it could not be read: no password"))
        let before = lab(locked, log(1, 2, of: label))
        #expect(compare(before, before).accounts.isEmpty)
        let dropped = compare(before, atFault: lab(log(2, of: label)), lab(locked, log(2, 3, of: label)))
        #expect(dropped.unseen.summary == "\(label) was hit, and it could not be read: no password")
        #expect(
            states(compare(before, before) { $0.commands = "sudo psql -c 'DELETE FROM a'" }) == [
                label: .notSeen
            ])
        let read = compare(
            lab(server(), log(1, of: label)), atFault: lab(), lab(server(), log(5, born: 2, of: label)))
        #expect(read.accounts == [.init(subject: label, state: .back, detail: "by its reader")])
    }

    @Test func `a table that was only counted is not seen if its server was hit`() {
        var table = Item(.table, "big", in: "box")
        (table.count, table.server) = (9, server().label)
        let before = lab(server(), table, log(1, of: table.server))
        #expect(compare(before, before).unseen.isEmpty)
        #expect(compare(before, atFault: lab(), before).unseen.map(\.item) == [table])
    }

    @Test
    func `a file that its program writes is not seen once it was deleted, unless it is a stamp of its start`()
    {
        let (before, written) = (lab(file("/srv/app/a")), lab(file("/srv/app/a", "b", written: 2)))
        let after = lab(file("/srv/app/a", "c", born: 3))
        let whileRunning = Churn(from: before, running: written, booted: written)
        #expect(compare(before, written, churn: whileRunning).accounts.isEmpty)
        #expect(compare(before, atFault: lab(), after, churn: whileRunning).unseen.count == 1)
        let atStart = Churn(from: before, running: before, booted: written)
        #expect(
            states(compare(before, atFault: lab(), after, churn: atStart)) == ["box: folder /srv/app": .back])
    }

    @Test func `a change that may be a program's own does not fail, and one that the section names does`() {
        let (before, after) = (
            lab(file("/srv/app/a")), lab(file("/srv/app/a", "b", written: 2, modified: 200))
        )
        #expect(states(compare(before, after)) == ["box: folder /srv/app": .notSeen])
        #expect(compare(before, after) { $0.commands = "cp old /srv/app/a" }.differences.count == 1)
        #expect(compare(before, atFault: after, after).differences.count == 1)
        #expect(compare(before, after) { ($0.beforeFault, $0.afterFault) = (after, after) }.accounts.isEmpty)
    }

    @Test func `a destroyed machine may have a new identity, and no other new file`() {
        var (key, newKey) = (file("/etc/app/host-key"), file("/etc/app/host-key", "b", born: 2))
        (key.about, newKey.about) = (["identity": "yes"], ["identity": "yes"])
        let found = compare(lab(key, file("/srv/app/a")), atFault: LabSurvey(), lab(newKey)) {
            $0.destroyed = ["box"]
        }
        #expect(found.differences.summary == "box: file /srv/app/a is gone")
        #expect(compare(lab(key), lab(newKey)).differences.count == 1)
        var unused = lab(file("/srv/app/a"))
        unused.items[2].about["masked"] = "yes"
        #expect(compare(unused, lab()) { $0.destroyed = ["box"] }.differences.isEmpty)
    }

    @Test func `new times are a warning, and a link that became a file is called that`() {
        let found = compare(
            lab(file("/srv/app/a")), atFault: lab(), lab(file("/srv/app/a", born: 2, modified: 200)))
        #expect(found.differences.isEmpty && found.foldersWithNewTimes == ["box: folder /srv/app (1 file)"])
        var link = file("/etc/app/a")
        link.facts = ["type": "link", "target": "b"]
        #expect(
            compare(lab(link), lab(file("/etc/app/a"))).differences.summary
                == "box: file /etc/app/a was a link, is a file")
    }

    @Test func `each kind of difference is named before one is repeated`() {
        var (before, keys) = (
            lab(Item(.cronJob, "backup", in: "box", states: [.runs])), Item(.keyspace, "page:*", in: "box")
        )
        keys.count = 500
        before.items += [keys] + (1...200).map { file("/etc/app/\($0)") }
        #expect(
            compare(before, lab(Item(.cronJob, "backup", in: "box"))).differences.summary
                == "box: keyspace page:* had 500 keys, has 0; box: file /etc/app/1 is gone; "
                + "box: cron job backup no longer runs; the report has 199 more")
    }

    @Test func `learning excuses no service that is slow, and one that nothing starts only after a boot`() {
        let byHand = Item(.unit, "by-hand.service", in: "box", states: [.runs])
        let slow = Item(.unit, "slow.service", in: "box", states: [.runs, .startsAtBoot])
        var starting = slow
        starting.states = [.startsAtBoot]
        let (before, booted) = (lab(byHand, slow), lab(starting, boot: "2"))
        let churn = Churn(from: before, running: before, booted: booted)
        #expect(churn.boot.late == [slow.label])
        #expect(compare(before, booted, churn: churn).differences.map(\.item) == [slow])
        #expect(compare(before, lab(slow), churn: churn).differences.map(\.item) == [byHand])
    }
}
