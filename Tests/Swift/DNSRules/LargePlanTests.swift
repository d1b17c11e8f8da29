import Basics
import Evidence
import Foundation
import Testing

@testable import DNSRules

/// Plans that are large, tangled or damaged.
struct LargePlanTests {
    private func aliases(_ count: Int, endingAt end: String) throws -> PlanReview {
        let records = (0..<count).map {
            ("h\($0)", "h\($0) CNAME \($0 + 1 < count ? "h\($0 + 1)" : end).ours.test")
        }
        return try ZonePlan().review(Dictionary(uniqueKeysWithValues: records))
    }

    @Test func `each name of a long ring of aliases is refused`() throws {
        #expect(try aliases(1000, endingAt: "h0").findings.count { $0.reason.contains("loop") } == 1000)
    }

    @Test(arguments: [(Zone.mostAliases, true), (Zone.mostAliases + 2, false)])
    func `a chain of aliases passes while a resolver would follow it`(count: Int, passes: Bool) throws {
        #expect(try aliases(count, endingAt: "mail").passes == passes)
    }

    @Test func `a plan past a limit is refused with that limit`() {
        func refusal(_ read: () throws -> Any) -> String {
            #expect(throws: DrillError.self, performing: read)?.what ?? ""
        }
        let crowd = Dictionary(uniqueKeysWithValues: (0...200).map { ("t\($0)", "t TXT \($0)") })
        #expect(refusal { try ZonePlan().review(crowd) }.contains("limit of 200 records with one name"))
        let long = String(repeating: "a.", count: 130)
        #expect(
            refusal { try ZonePlan().review(["a": "a CNAME \(long)"]) }.contains("limit of 255 characters"))
        #expect(
            refusal { try TofuPlan(json: Data(count: TofuPlan.largestSize + 1), name: "f") }.contains(
                "limit of 64 MB"))
        let deep = Data(("{\n\"a\":" + String(repeating: "[", count: 100_000)).utf8)
        #expect(refusal { try TofuPlan(json: deep, name: "f") }.contains("512 levels deep"))
    }

    @Test(arguments: 1...10)
    func `a damaged plan gives a review, or an error that names it`(seed: UInt16) throws {
        var state = [seed, seed, seed]
        func number(below limit: Int) -> Int { nrand48(&state) % limit }
        let scraps = [
            "", "\"", "\\\"", ".", "..", "@", "*", " ", "%{", "/999", "[", "null", "\u{301}", "=", ";",
            "ours.test",
        ]
        let plan = ZonePlan()
        let whole = Array(try plan.json(["mx": "", "spf": "@ TXT v=spf1 a mx/24 include:ours.test ~all"]))
        for _ in 0..<15 {
            var bytes = whole
            for _ in 0...number(below: 2) {
                let start = number(below: bytes.count - 4)
                bytes.replaceSubrange(
                    start..<start + number(below: 4), with: scraps[number(below: scraps.count)].utf8)
            }
            do {
                let review = plan.rules.review(try TofuPlan(json: Data(bytes), name: "the plan"))
                #expect(review.passes == review.checks.allSatisfy(\.holds))
            } catch let error as DrillError {
                #expect(error.what.hasPrefix("the plan"))
            }
        }
    }
}
