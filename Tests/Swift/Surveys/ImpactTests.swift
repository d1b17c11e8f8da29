import Foundation
import Testing

@testable import Surveys

/// What counts as hit by a case, and the state in which that ends.
struct ImpactTests {
    private typealias Item = LabSurvey.Item

    /// A machine with two folders that the manifest does not name.
    private func lab(_ items: Item..., boot: String = "1") -> LabSurvey {
        var machine = Item(.machine, "box", in: "box", states: [.runs])
        machine.about = ["boot": boot]
        let roots = ["/etc/app", "/srv/app", "/"].map { path in
            var root = Item(.folder, path, in: "box")
            (root.about, root.trace, root.isPeripheral) = (
                ["path": path, "machine": "box"], Trace(born: 1), true
            )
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
        (file.within, file.isPeripheral) = ("folder \(path.prefix(8))", true)
        file.facts = ["content": content, "type": "file"]
        file.trace = Trace(
            born: born, written: written ?? born, size: 100, modified: modified * 1_000_000_000)
        return file
    }

    /// A folder that a program rewrites, with these numbered files.
    private func log(_ files: UInt32..., born: Int = 1, of server: String? = nil) -> Item {
        var log = Item(.folder, "/srv/app/wal", in: "box")
        (log.within, log.isPeripheral, log.isWhole, log.server) = ("folder /srv/app", true, true, server)
        log.about = ["path": log.name, "digest": "\(files)"]
        log.trace = Trace(
            born: born, written: Int(files.last ?? 0),
            files: Dictionary(uniqueKeysWithValues: files.map { ("\($0)", [born, Int($0)]) }))
        return log
    }

    /// A folder that is judged by the names of its files.
    private func folder(like name: LabSurvey.Name, _ files: String...) -> Item {
        var folder = Item(.folder, "/srv/app/\(name)", in: "box")
        (folder.within, folder.isPeripheral, folder.looksLike) = ("folder /srv/app", true, name)
        folder.trace = Trace(born: 0, files: Dictionary(uniqueKeysWithValues: files.map { ($0, []) }))
        return folder
    }

    private func server(doubt: String? = nil) -> Item {
        var server = Item(.server, "PostgreSQL", in: "box", states: [.runs])
        server.doubt = doubt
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

    @Test func `a deleted file is back, different or declared`() {
        let (before, other) = (lab(file("/etc/app/key")), lab(file("/etc/app/key", "b", born: 2)))
        #expect(compare(before, before).accounts.isEmpty)
        let restored = compare(before, atFault: lab(), lab(file("/etc/app/key", born: 2)))
        #expect(states(restored) == ["box: folder /etc/app": .back])
        let changed = compare(before, atFault: lab(), other)
        #expect(changed.differences.summary == "box: file /etc/app/key has different content")
        let declared = compare(before, atFault: lab(), other, allowing: ["box: folder /etc/app"])
        #expect(states(declared) == ["box: folder /etc/app": .declared])
    }

    @Test(arguments: [(MaskLimit.few, 0), (MaskLimit.few + 1, 1)])
    func `files that come and go excuse only a few of a destroyed folder`(count: Int, unseen: Int) {
        func uploads(from first: Int) -> LabSurvey {
            LabSurvey(items: lab().items + (first..<first + count).map { file("/srv/app/upload-\($0)") })
        }
        let churn = Churn(from: uploads(from: 100), to: uploads(from: 200))
        var emptied = lab()
        emptied.items[2].trace = Trace(born: 2)
        let found = compare(uploads(from: 300), atFault: emptied, emptied, churn: churn)
        #expect(found.differences.isEmpty && found.unseen.count == unseen)
    }

    @Test func `a folder that its program rewrites counts only if it was hit, and then as a whole`() {
        let (before, label) = (lab(log(1, 2)), "box: folder /srv/app/wal")
        let churn = Churn(from: before, to: lab(log(2, 3)))
        #expect(compare(before, atFault: lab(log(2, 3)), lab(log(2, 4)), churn: churn).accounts.isEmpty)
        var overwritten = log(1, 2)
        overwritten.trace?.files?["2"] = [1, 99]
        // In the third, the fault has deleted an old segment, and the program has written a new one.
        for atFault in [lab(), lab(log(2)), lab(log(1, 3)), lab(overwritten)] {
            let found = compare(before, atFault: atFault, lab(log(2, 3)), churn: churn)
            #expect(found.differences.isEmpty && found.unseen.map(\.item.label) == [label])
            #expect(states(found) == ["box: folder /srv/app": .notSeen])
        }
        #expect(
            compare(before, lab(log(7, born: 2)), churn: churn).unseen.count == 1, "the section replaced it")
        #expect(compare(before, atFault: lab(), lab()).differences.summary == "\(label) is gone")
        let checked = compare(before, atFault: lab(), lab(log(7, born: 2)), baselines: [label])
        #expect(checked.accounts.map(\.detail) == ["by a baseline command"])
    }

    @Test func `what was not seen is offered a check first, and then a line that does not allow its absence`()
    {
        var before = lab(log(1))
        before.unread = [.init(place: "box", what: "Diary", kinds: [.dump], reason: "it needs a login")]
        before.unread[0].paths = ["/srv/app"]
        let (after, line) = (lab(log(7, born: 2)), "box: only content of folder /srv/app/wal")
        let note = compare(before, after).advice.joined()
        #expect(note.hasPrefix("The reader for Diary was tried, and has failed: it needs a login. To check"))
        #expect(
            note.contains(#"`baseline: {"Diary": {on: box, folders: ["/srv/app"], run: "#)
                && note.contains(line))
        #expect(!compare(before, after, allowing: [line]).hasFindings)
        #expect(compare(before, lab(), allowing: [line]).differences.count == 1)
    }

    @Test func `a declared mode does not excuse the content of a folder`() {
        var (old, new) = (log(1), log(7, born: 2))
        (old.facts, new.facts) = (["mode": "0700"], ["mode": "0755"])
        let found = compare(lab(old), lab(new), allowing: ["box: only mode of folder /srv/app/wal"])
        #expect(found.differences.isEmpty && found.unseen.count == 1)
    }

    @Test func `a line for a folder that a dump now reads keeps its meaning, and is called outdated`() {
        var (diary, dump) = (Item(.server, "Diary", in: "box"), Item(.dump, "of Diary", in: "box"))
        (diary.about, dump.server, dump.count) = (["owns": ""], diary.label, 3)
        let (before, after) = (
            lab(diary, dump, log(1, of: diary.label)), lab(diary, log(2, born: 2, of: diary.label))
        )
        #expect(compare(before, after).differences.summary == "box: dump of Diary had 3 records, has 0")
        let declared = compare(before, after, allowing: ["box: folder /srv/app"])
        #expect(
            !declared.hasFindings && declared.outdatedDeclarations == [diary.label: ["box: folder /srv/app"]])
    }

    @Test func `a server that cannot be read is not seen if it was hit, and otherwise no finding`() {
        let (label, locked) = (server().label, server(doubt: "it could not be read: no password"))
        let before = lab(locked, log(1, 2, of: label))
        #expect(compare(before, before).accounts.isEmpty)
        let dropped = compare(before, atFault: lab(log(2, of: label)), lab(locked, log(2, 3, of: label)))
        #expect(
            dropped.unseen.summary
                == "\(label) was destroyed or changed, and it could not be read: no password")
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
    func `a file that its program rewrites is not seen once it was deleted, even if it has its size again`() {
        let (before, written) = (lab(file("/srv/app/a")), lab(file("/srv/app/a", "b", written: 2)))
        let after = lab(file("/srv/app/a", "c", born: 3))
        for running in [before, written] {
            let churn = Churn(from: before, running: running, booted: written)
            #expect(compare(before, written, churn: churn).accounts.isEmpty)
            #expect(
                states(compare(before, atFault: lab(), after, churn: churn)) == [
                    "box: folder /srv/app": .notSeen
                ])
        }
    }

    @Test func `a change fails unless a quiet run has it too, or it came before the fault`() {
        let (before, after) = (
            lab(file("/srv/app/a")), lab(file("/srv/app/a", "b", written: 2, modified: 200))
        )
        #expect(compare(before, after).differences.count == 1)
        #expect(!compare(before, after, churn: Churn(from: before, to: after)).hasFindings)
        #expect(compare(before, after) { ($0.beforeFault, $0.afterFault) = (after, after) }.accounts.isEmpty)
    }

    /// A text file whose lines are their own checksums.
    private func text(_ lines: [UInt32], born: Int = 1, written: Int? = nil) -> LabSurvey {
        var text = file("/srv/app/a", "\(lines)", born: born, written: written, modified: written ?? born)
        text.lines = Checksums(values: lines)
        return lab(text)
    }

    @Test func `the lines that stay in a quiet run must be back`() {
        let churn = Churn(from: text([1, 2, 3, 10]), to: text([1, 2, 3, 11], written: 2))
        func restored(_ lines: [UInt32], allowing patterns: [String] = []) -> SurveyComparison {
            compare(
                text([1, 2, 3, 12]), atFault: lab(), text(lines, born: 3), churn: churn, allowing: patterns)
        }
        #expect(states(restored([1, 2, 3, 13, 14])) == ["box: folder /srv/app": .back])
        let short = restored([1, 13])
        #expect(short.differences.summary == "box: file /srv/app/a has lost or changed 2 of its 4 lines")
        #expect(!short.hasOnlyOtherValues && restored([1, 2, 4, 13]).hasOnlyOtherValues)
        #expect(!restored([1, 13], allowing: ["box: only content of file /srv/app/a"]).hasFindings)
    }

    @Test func `a file of which only the heading stays is not seen`() {
        let (before, after) = (text([1] + Array(10..<20)), text([1] + Array(30..<40), born: 3))
        let churn = Churn(from: before, to: text([1] + Array(20..<30), written: 2))
        #expect(compare(before, atFault: lab(), after, churn: churn).unseen.count == 1)
    }

    @Test
    func `a file that was written before the fault keeps its lines, unless only a preparation writes it`() {
        let (before, written) = (text([1, 2]), text([1, 2, 3], written: 2))
        func differences(_ churn: Churn) -> Int {
            compare(before, text([1, 3], written: 3), churn: churn) {
                ($0.beforeFault, $0.afterFault) = (written, written)
            }.differences.count
        }
        #expect(differences(Churn()) == 1 && differences(Churn(from: before, to: written)) == 1)
        #expect(differences(Churn(from: before, to: before)) == 0)
    }

    @Test func `what was hit and is gone is named, even if it also goes in a quiet run`() {
        var table = Item(.table, "jobs", in: "box")
        (table.server, table.count, table.rows) = (server().label, 2, Checksums(values: [1, 2]))
        let before = lab(server(), log(1, of: table.server), table, file("/srv/app/old"))
        (table.count, table.rows) = (1, Checksums(values: [1]))
        let after = lab(server(), log(1, of: table.server), table)
        let churn = Churn(from: before, to: after)
        let found = compare(before, atFault: lab(), after, churn: churn)
        #expect(!found.hasFindings)
        #expect(found.excused.summary == "box: table jobs had 2 rows, has 1; box: file /srv/app/old is gone")
        #expect(
            compare(before, atFault: after, after, churn: churn) { $0.beforeFault = after }.excused.isEmpty)
    }

    @Test func `a difference may be chance unless the fault has touched it`() {
        let (before, after) = (lab(file("/srv/app/a")), lab(file("/srv/app/a", "b", written: 2)))
        #expect(compare(before, after).mayBeChance)
        #expect(!compare(before, atFault: after, after).mayBeChance && !compare(before, before).mayBeChance)
    }

    @Test func `a file of a package must be as it was, unless it changes without the fault`() {
        var junk = lab()
        junk.items[3].packageFiles = [
            .init(path: "/etc/a.conf", was: ["content": "a"], now: ["content": "b"])
        ]
        let found = compare(lab(), atFault: junk, junk)
        #expect(found.differences.summary == "box: file /etc/a.conf has different content")
        #expect(!found.mayBeChance)
        #expect(!compare(lab(), junk, allowing: ["box: folder /etc"]).hasFindings)
        #expect(!compare(lab(), junk, churn: Churn(from: lab(), to: junk)).hasFindings)
        #expect(!compare(lab(), junk) { $0.beforeFault = junk }.hasFindings)
    }

    @Test func `a file that is back under another name is not seen`() {
        let before = lab(file("/srv/app/a"))
        #expect(states(compare(before, lab(file("/srv/app/b")))) == ["box: folder /srv/app": .notSeen])
        #expect(compare(before, lab(file("/srv/app/b", "other"))).differences.count == 1)
    }

    @Test func `the name of a cache makes a loss a warning, which names what is gone`() {
        let before = lab(folder(like: .cache, "a", "old/", "old/b", "kept"))
        let found = compare(before, lab(folder(like: .cache, "kept")))
        #expect(
            !found.hasFindings && found.tolerated.summary == "box: folder /srv/app/cache has lost a, old/")
        #expect(compare(before, lab()).tolerated.summary == "box: folder /srv/app/cache is gone")
        let churn = Churn(from: before, to: lab(folder(like: .cache, "kept")))
        #expect(compare(before, lab(folder(like: .cache, "kept")), churn: churn).tolerated.isEmpty)
    }

    @Test
    func
        `a backup may be rotated away, is a warning if the fault destroys it, and fails if the section does`()
    {
        let (before, emptied) = (lab(folder(like: .backup, "monday", "tuesday")), lab(folder(like: .backup)))
        let rotated = compare(before, lab(folder(like: .backup, "tuesday", "wednesday")))
        #expect(!rotated.hasFindings && rotated.tolerated.isEmpty)
        let byFault = compare(before, atFault: emptied, emptied)
        #expect(!byFault.hasFindings && byFault.tolerated.count == 1)
        let bySection = compare(before, emptied)
        #expect(bySection.differences.summary == "box: folder /srv/app/backup has lost monday, tuesday")
    }

    @Test func `so is what the backup has made in a folder of any name, but not what the clients write`() {
        let (dump, next) = (file("/srv/app/dump"), file("/srv/app/next"))
        func compare(beforeFault: LabSurvey, atFault: LabSurvey) -> SurveyComparison {
            self.compare(lab(), atFault: atFault, lab()) {
                ($0.afterBackup, $0.beforeFault) = (lab(dump), beforeFault)
            }
        }
        #expect(
            compare(beforeFault: lab(dump), atFault: lab(dump)).differences.summary
                == "box: file /srv/app/dump is gone")
        #expect(compare(beforeFault: lab(dump), atFault: lab()).tolerated.count == 1)
        #expect(!compare(beforeFault: lab(dump, next), atFault: lab(dump, next)).hasFindings)
    }

    @Test func `only a change of a server's data needs no restart`() {
        let (label, key) = (server().label, file("/etc/app/key"))
        let before = lab(server(), log(1, 2, of: label), key)
        let restored = lab(server(), log(3, born: 2, of: label), key)
        func reason(_ change: (inout LabSurvey) -> Void) -> String? {
            var after = restored
            change(&after)
            return compare(before, after).reasonToRestart
        }
        #expect(reason { _ in } == nil)
        #expect(
            reason { $0.items[6] = file("/etc/app/key", born: 2) } == "box: file /etc/app/key has changed")
        #expect(reason { $0.items.append(file("/etc/app/more")) } == "box: file /etc/app/more is new")
        #expect(reason { $0.items.append(Item(.port, "80", in: "box")) } == "box: port 80 is new")
        #expect(reason { $0.items[3].about["deleted"] = "1" } != nil, "a process has a deleted file open")
        #expect(reason { $0.items[3].about["shipped"] = "9 9" } != nil, "a file of a package was touched")
        #expect(
            reason { $0.unread = [.init(place: "box", what: "units", kinds: [], reason: "locked")] } != nil)
    }

    @Test(arguments: [(LabSurvey.Kind.configMap, "kubernetes"), (.secret, "kubernetes"), (.secret, "vault")])
    func `a setting that a server keeps needs a restart too`(kind: LabSurvey.Kind, place: String) {
        func having(_ parts: [String: String]) -> LabSurvey {
            var item = Item(kind, "pooler", in: place)
            item.parts = parts
            return lab(item)
        }
        let before = having(["data.mode": "a"])
        let edited = having(["data.mode": "b"])
        for after in [edited, having(["data.mode": "a", "data.more": "b"]), lab()] {
            #expect(compare(before, after).reasonToRestart == "\(place): \(kind.rawValue) pooler has changed")
        }
        #expect(
            compare(before, having(["data.mode": "a", "metadata.labels.team": "b"])).reasonToRestart == nil)
        let churn = Churn(from: before, to: edited)
        #expect(SurveyComparison(from: before, to: edited, churn: churn).reasonToRestart == nil)
    }

    @Test func `a destroyed machine may have a new identity, and no other new file`() {
        var (key, newKey) = (file("/etc/app/host-key"), file("/etc/app/host-key", "b", born: 2))
        (key.about, newKey.about) = (["identity": "yes"], ["identity": "yes"])
        let found = compare(lab(key, file("/srv/app/a")), atFault: LabSurvey(), lab(newKey)) {
            $0.destroyed = ["box"]
        }
        #expect(found.differences.summary == "box: file /srv/app/a is gone")
        #expect(compare(lab(key), lab(newKey)).differences.count == 1)
    }

    @Test func `a folder that its program manages is named, and warns only if it is gone`() {
        var queue = folder(like: .cache)
        queue.about = ["managed": "yes"]
        let found = compare(lab(queue), atFault: lab(), lab(queue))
        #expect(!found.hasFindings && found.tolerated.isEmpty)
        #expect(found.churning == [queue.id])
        #expect(compare(lab(queue), lab()).tolerated.count == 1)
    }

    @Test func `a claim that no pod mounts is destroyed only if it ends with another volume`() {
        func mounted(_ uid: String, _ content: Item) -> LabSurvey {
            var volume = Item(.volume, "of claim shop/data", in: "kubernetes")
            volume.about = ["machine": "box", "claim": "shop/data", "volumeUID": uid]
            volume.trace = Trace(born: 1)
            var content = content
            (content.place, content.within) = (volume.place, "volume \(volume.name)")
            return lab(volume, content)
        }
        let before = mounted("a", log(1))
        let moved = compare(before, atFault: lab(), mounted("a", log(1, 2)))
        #expect(!moved.hasFindings && moved.destroyed.isEmpty)
        let replaced = compare(before, atFault: lab(), mounted("b", log(1, 2)))
        #expect(replaced.unseen.count == 1)
        #expect(replaced.destroyed.count == 2)
        #expect(compare(before, atFault: lab(), mounted("a", log(3, born: 2))).unseen.count == 1)
    }

    @Test func `the rows in an emptyDir may end with their pod, with a warning`() {
        func pod(_ uid: String?, rows: Int) -> LabSurvey {
            var database = Item(.database, "app.db", in: "kubernetes")
            database.about["endsWithPod"] = uid
            var table = Item(.table, "users", in: "kubernetes")
            (table.within, table.count) = ("database app.db", rows)
            return lab(database, table)
        }
        let moved = compare(pod("a", rows: 2), pod("b", rows: 0))
        #expect(!moved.hasFindings)
        #expect(moved.tolerated.count == 1)
        #expect(compare(pod("a", rows: 2), pod("a", rows: 0)).differences.count == 1)
        #expect(compare(pod(nil, rows: 2), pod("b", rows: 0)).differences.count == 1)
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
