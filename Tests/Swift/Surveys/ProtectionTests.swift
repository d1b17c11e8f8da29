import Testing

@testable import Surveys

/// How the facts that Tests/Python/readers/test_protection.py gets from real servers are judged.
struct ProtectionTests {
    private func lab(_ about: [String: String]) -> LabSurvey {
        var server = LabSurvey.Item(.server, "PostgreSQL", in: "db")
        server.about = about
        server.about["primaryOf"] = "7"
        return LabSurvey(items: [server])
    }

    private func lapses(from old: [String: String], to new: [String: String]) -> [String] {
        Protection(before: lab(old), after: lab(new)).findings.compactMap { $0.lapse?.words }
    }

    @Test func `as many tables must follow their publisher as before`() {
        let tables = "subscribed tables in shop"
        let stopped = [tables: "0", "stopped subscriptions in shop": "subscription feed is disabled"]
        #expect(
            lapses(from: [tables: "2"], to: stopped) == [
                "does not follow its publisher in database shop, since subscription feed is disabled "
                    + "(tables that follow: 2 before, 0 now)"
            ])
        #expect(lapses(from: [tables: "2"], to: [tables: "1"]).count == 1)
        #expect(lapses(from: [tables: "2"], to: [:]).count == 1)
        #expect(lapses(from: [tables: "2"], to: [tables: "2"]).isEmpty)
        #expect(lapses(from: stopped, to: stopped).isEmpty)
    }

    @Test(arguments: ["archiving fails", "archiving is off"])
    func `an archive without statistics must work afterwards`(lapse: String) {
        let untried = ["may archive": "yes"]
        #expect(
            lapses(from: untried, to: [lapse: "WHY"]) == [
                "does not archive its WAL, since WHY (archiving was on before, with no attempt on record)"
            ])
        #expect(
            lapses(from: ["archives": "yes"], to: [lapse: "WHY"]) == ["no longer archives its WAL, since WHY"]
        )
        #expect(lapses(from: untried, to: ["archives": "yes"]).isEmpty)
        #expect(lapses(from: [lapse: "WHY"], to: [lapse: "WHY"]).isEmpty)
    }

    @Test func `a segment that was reported as archived must be somewhere`() {
        func archiving(to paths: [String]) -> LabSurvey {
            var survey = lab(["archives": "yes", "segment": "0007"])
            survey.noteSegments(among: paths)
            return survey
        }
        func certainties(from before: LabSurvey, to after: LabSurvey) -> [Bool] {
            Protection(before: before, after: after).findings.map { $0.doubt == nil }
        }
        let kept = archiving(to: ["/backup/0007-5f3a.gz"])
        let lost = archiving(to: ["/backup/0006-11c0.gz"])
        #expect(certainties(from: kept, to: kept) == [])
        #expect(certainties(from: kept, to: lost) == [true])
        #expect(certainties(from: lab(["may archive": "yes"]), to: lost) == [false])
        #expect(certainties(from: lost, to: lost) == [])
    }
}
