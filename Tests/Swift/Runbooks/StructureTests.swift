import Testing

@testable import Runbooks

/// What the order, the numbers and the commands of a runbook's parts say about them.
struct StructureTests {
    /// In these texts, `«command»` stands for a block.
    private func wild(_ text: String, _ settings: String = "", isWhole: Bool = false) throws -> Wild {
        let fenced = text.replacing("«", with: "\n\n```sh\n").replacing("»", with: "\n```\n\n")
        return try Wild(fenced, Wild.wide + "\n" + settings, isWhole: isWhole)
    }

    private func questions(_ text: String, _ settings: String = "") throws -> [RunbookFinding.Kind] {
        let findings = try wild(text, settings).checked().flatMap(\.findings).filter { !$0.isNote }
        #expect(findings.allSatisfy { $0.weight == .undrillable }, "\(findings)")
        return findings.map(\.kind)
    }

    private func procedures(_ text: String) throws -> [String] {
        try wild(text, isWhole: true).runbook.procedures.filter(\.hasSteps).map {
            $0.sections.map(\.title).joined(separator: " + ")
        }
    }

    @Test(arguments: [
        ("ssh pi2 sudo /opt/restore.sh", "ssh pi2 sudo /opt/restore.sh 20250131", true),
        ("ssh pi2 'restore --day yesterday'", "ssh pi2 restore", true),
        ("ssh pi2 restic restore latest", "ssh pi2 restic restore 4bba301e", true),
        ("ssh pi2 restore", "ssh pi2 restore -e backup_date=2025-01-31", true),
        ("ssh pi2 restore --dry-run", "ssh pi2 restore", false),
        ("ssh pi2 psql -f roles.sql", "ssh pi2 psql -f data.sql", false),
        ("ssh pi2 journalctl", "ssh pi2 journalctl --since 2025-01-31", false),
    ])
    func oneCommandForTwoBackupsIsAChoice(first: String, second: String, isChoice: Bool) throws {
        for text in ["«# One\n\(first)\n\n# Two\n\(second)»", "«\(first) # one\n\(second) # two»"] {
            #expect(try questions(text) == (isChoice ? [.alternative] : []))
            #expect(try questions(text, "steps: [{command: ssh pi2, nth: 2, run: never}]").isEmpty)
        }
    }

    @Test(arguments: ["%)", "%.", "Step %:", "Phase % —", "Étape % :", "4.%"])
    func numberedHeadingsAreOneProcedure(number: String) throws {
        let titles = ["Stop", "Restore", "Start"].enumerated().map {
            "\(number.replacing("%", with: "\($0 + 1)")) \($1)"
        }
        let steps = titles.map { "## \($0)«date»" }.joined()
        #expect(try procedures("# Wiki\n## Overview\nWords.\n" + steps) == ["Wiki"])
        #expect(try procedures(steps) == [titles.joined(separator: " + ")])
        #expect(try procedures("# Wiki\n\(steps)## Undo«date»") == [titles.joined(separator: " + "), "Undo"])
        #expect(try wild(steps + "## Undo«date»", isWhole: true).checked().map(\.stepCount) == [3, 1, 0])
    }

    @Test(arguments: [
        "## Scenario 1«a»## Scenario 2«b»", "## 502 Bad gateway«a»## 503 Unavailable«b»",
        "## 1. Redis\n### Fix«a»## 2. Disk\n### Fix«b»",
        "## 1. Backup\n### 1.1 Files«a»### 1.2 Tables«a»## 2. Restore«b»",
    ])
    func otherNumbersCountProcedures(text: String) throws {
        #expect(try procedures("# Lab\n" + text).count == 2)
    }

    @Test func aDrillOfOneNumberedStepIsAskedAbout() throws {
        let text = "## 1. Stop«date»## 2. Vault is sealed«id»## 3. Start«uptime»"
        let one = try wild(text, isWhole: true)
        #expect(try one.messages(.title).contains { $0.hasPrefix("this is one of 3 numbered headings") })
        let suggested = try Suggestions.yaml(for: one.checked(), of: one.runbook).lines.dropFirst(2)
        let all = try wild(
            text, suggested.filter { !$0.hasPrefix("#") }.map { $0.dropFirst(2) }.joined(separator: "\n"),
            isWhole: true)
        #expect(try all.isDrillable() && all.typed() == ["date", "id", "uptime"])
    }

    @Test(arguments: [
        "**Text dump (.sql):**«ssh pi1 'psql wiki -f /b/wiki.sql'»**Archive dump (.dump):**«ssh pi1 'pg_restore -d wiki /b/LAST.dump'»",
        "### Daily«ssh pi1 tar -C /srv -xf /b/daily.tar»### Weekly«scp w.tar pi1:\nssh pi1 tar -C /srv -xf LAST.tar»",
        "The newest:«restic restore latest --target r»An older one:«restic restore 4f2a9c1e --target r # LAST»",
        "### Quick recovery«ssh pi1 restore-all»### Partial recovery«ssh pi1 restore-settings # LAST»",
        "«date»«kubectl exec a -- vault status\n\n# If it says no, set it up (WARNING: erases all data!)\nkubectl exec a -- vault operator init # LAST»",
        "«ssh pi1 restore-all»If the index is damaged, build it again:«ssh pi1 reindex # LAST»",
        "«ssh pi1 restore-all»### If the index is damaged«ssh pi1 reindex # LAST»",
    ])
    func aSecondWayOrAConditionIsAskedAboutUntilASettingAnswers(text: String) throws {
        #expect(try questions(text) == [.alternative])
        #expect(try questions(text, "steps: [{block: LAST, run: never}]") == [])
        #expect(try questions(text, "steps: [{heading: Vault is sealed, on: operator}]") == [.alternative])
    }

    @Test(
        arguments: [
            ("«date»Or, by hand:«id»", .alternative), ("Never run this:«id»", .doNotRun),
            ("«#!/bin/sh\nid»", .undecided), ("«# Install the system\n# Restore the data»", .doesNothing),
        ] as [(String, RunbookFinding.Kind)])
    func aPlaceDoesNotSayWhetherABlockRuns(text: String, kind: RunbookFinding.Kind) throws {
        #expect(try questions(text, "steps: [{heading: Vault is sealed, on: pi1}]") == [kind])
    }

    @Test(arguments: [
        "### Stop«kubectl scale deploy/a --replicas=0»### Start«kubectl scale deploy/a --replicas=1»",
        "### Wiki«psql wiki -f wiki.sql»### Shop«psql shop -f shop.sql»",
        "### First«ssh pi1 tar -C /srv -xf a.tar»### Second«ssh pi2 tar -C /srv -xf a.tar»",
        "### 1. Full«tar -C srv -xf full.tar»### 2. Daily«tar -C srv -xf daily.tar»",
        "Before:«kubectl get pods»After:«kubectl get pods»",
        "If the data is gone, restore it:«ssh pi1 restore-all»",
        "«date\n# If it is down, start it\npgrep a || start-a»",
    ])
    func stepsInARowAreNot(text: String) throws {
        #expect(try questions(text) == [])
    }

    @Test(arguments: [
        ("Set these values in `/etc/archive.conf`:«DIR=\"/mnt/spare\"\nKEEP_DAYS=7»«ssh pi1 archive»", true),
        ("Put this into `.env`:«export TOKEN=a»«ssh pi1 archive»", true), ("«KEEP_DAYS=7»«date»", true),
        ("«DIR=a»«ls \"${DIR}\"»", false), ("«export RESTIC_REPOSITORY=a»«restic check»", false),
    ])
    func theTextOfAFileIsAskedAbout(text: String, isAsked: Bool) throws {
        #expect(try questions(text) == (isAsked ? [.undecided] : []))
    }

    @Test(arguments: [
        ("«date»The script will:\n\n1. Stop the app\n2. Restore the files", "drillable (VaultSeal, 1 step)"),
        (
            "«date»Then, in the web page:\n\n1. Stop the app\n2. Restore the files",
            "drillable (VaultSeal, 1 step; not played: 2 steps)"
        ),
        (
            "«kubectl delete pvc a»In the web page, click Restore.\n\nApply this:\n\n```yaml\nkind: a\n```«date»",
            "drillable only in part (VaultSeal, 2 steps; not played: 1 block, 1 instruction)"
        ),
        (
            "### 1. Stop«date»### 2. The data\nA colleague knows how.\n### 3. Start«id»",
            "drillable only in part (VaultSeal, 2 steps; not played: 1 step)"
        ),
        (
            "«date\n\n# Restore the volumes\n# (see above)\n\n# Look\nid»",
            "drillable only in part (VaultSeal, 1 step; not played: 1 instruction)"
        ),
        ("«date»It prints:\n\n```json\n{}\n```«id»", "drillable (VaultSeal, 2 steps)"),
        (
            "«date»<!-- drillctl: run: never -->«reboot»«id»",
            "drillable (VaultSeal, 2 steps; not played: 1 with `run: never`)"
        ),
        (
            "«date»<!-- drillctl: manual: {minutes: 1} -->\nClick Restore.\n\nThen:«id»",
            "drillable (VaultSeal, 3 steps)"
        ),
    ])
    func aSectionsLineSaysWhatIsNotPlayed(text: String, line: String) throws {
        let report = try RunbookReport.text(wild(text).checked()).lines
        #expect(report.first == "R.md:1  Vault is sealed  \(line)")
        #expect(report.contains("1 section, 0 drillable, 1 only in part") == line.has("in part"))
    }
}
