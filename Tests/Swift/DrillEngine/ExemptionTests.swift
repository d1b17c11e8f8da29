import Evidence
import Testing

@testable import DrillEngine

struct ExemptionTests {
    @Test(arguments: [("db: table sessions", true), ("db: table sessions of guests", false)])
    func `only a warning about what it declares makes an entry needed`(warned: String, isNeeded: Bool) {
        var without = Verdict(drill: "Restore", case: "gone")
        without.result = .passed
        without.survey = Verdict.Survey(
            compared: [:], differences: [], declared: [], changesByItself: [], onlyCounted: [], notRead: [],
            seconds: 1)
        var written = without
        written.survey?.declaredItems = ["db: table sessions"]
        without.survey?.warnedItems = [warned]
        let entry = Exemption.mayDiffer("db: table sessions", ofCase: "gone")
        #expect((entry.need(in: without, asWritten: written) != nil) == isNeeded)
    }
}
