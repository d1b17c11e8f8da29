import Evidence
import Testing

@testable import DrillEngine

struct ExemptionTests {
    @Test(arguments: [
        ("With `schema: 4`, case `gone` would fail: db: table sessions had 9 rows, has 0.", true),
        ("In case `gone`, files came back with new modification times: db: folder /srv (1 file).", false),
    ])
    func `only a warning about what it declares makes an entry needed`(warning: String, isNeeded: Bool) {
        var without = Verdict(drill: "Restore", case: "gone")
        without.result = .passed
        var written = without
        written.survey = Verdict.Survey(
            compared: [:], differences: [], declared: ["db: table sessions had 7 rows, has 0"],
            changesByItself: [], onlyCounted: [], notRead: [], seconds: 1)
        without.warnings = [warning]
        let entry = Exemption.mayDiffer("db: table sessions", ofCase: "gone")
        #expect(entry.need(in: without, asWritten: written) == (isNeeded ? warning : nil))
    }
}
