import Foundation
import Questions
import Surveys
import Testing

@testable import Watch

/// What `watch` remembers from one save to the next.
struct SaveLossesTests {
    private var losses = SaveLosses()

    init() throws { #expect(try save("first").losses.isEmpty) }

    /// Saves files with which the cluster has one claim, and a page with this outcome.
    private mutating func save(
        _ version: String, claim: String = "links", volume: String = "one", page: String = "login"
    )
        throws -> (losses: [String], notes: [String])
    {
        var item = LabSurvey.Item(.claim, claim, in: "kubernetes")
        item.about = ["uid": volume]
        let answer = """
            {"kind": "page", "place": "pi1", "name": "page /admin", "outcome": "\(page)", "said": "\(page)",
             "matters": true, "grants": []}
            """
        let reply = #"{"answers": [\#(answer)], "unasked": [], "chosen": "", "view": ""}"#
        let ways = try WaysIn(JSONDecoder().decode(QuestionRequest.Reply.self, from: Data(reply.utf8)))
        losses.beginSave(with: nil)
        return losses.judge(
            ClusterState(mounts: LabSurvey(items: [item]), ways: ways, apps: AppsInUse(Answers())),
            version: version)
    }

    @Test mutating func `a loss counts through further edits, until a save without a change accepts it`()
        throws
    {
        let loss = "pi1: page /admin gave login, and now gives works"
        #expect(try save("edit", page: "works") == ([loss], [SaveLosses.advice]))
        #expect(try save("another edit", page: "works").losses == [loss])
        #expect(try save("another edit", page: "works") == ([], ["not counted: \(loss)"]))
        #expect(try save("next", page: "works") == ([], []))
    }

    @Test mutating func `going back to the start is only noted`() throws {
        #expect(try save("edit", claim: "other", volume: "one").losses.isEmpty)
        let back = try save("first", page: "works")
        #expect(back.losses.isEmpty && back.notes[0].hasPrefix("taken back: pi1: page /admin"))
    }

    @Test mutating func `a deleted claim is a loss, and comes back empty`() throws {
        #expect(
            try save("edit", claim: "other", volume: "two").losses == [
                "data is gone: the claim links was deleted"
            ])
        let back = try save("back, with another edit", volume: "three")
        #expect(back.losses.isEmpty && back.notes[0].hasPrefix("the claim links is back, but empty"))
        #expect(
            try save("replace", volume: "four").losses == ["data is gone: the claim links has a new volume"])
    }
}
