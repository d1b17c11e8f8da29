import Testing

@testable import Basics

struct BriefTests {
    @Test func `a short reason stays as it is, on one line`() {
        #expect("pods: one\ntwo; erp: 502".brief == "pods: one two; erp: 502")
    }

    @Test func `a long command is cut after a word, and shows that`() {
        #expect("find /data -mindepth 1".shortened(to: 16) == "find /data …")
        #expect("find /data".shortened(to: 10) == "find /data")
    }

    @Test func `a long error leaves room for the others, and keeps its end`() {
        let noise = String(repeating: "rpc error ", count: 180)
        let brief = "applications: \(noise)no such host; pods: coredns is in a crash loop; erp: \(noise)"
            .brief
        #expect(brief.count <= 400)
        #expect(
            brief.hasPrefix("applications: rpc error")
                && brief.contains("no such host; pods: coredns is in a crash loop; and 1 more"))
    }

    @Test func `the first part is kept whole beside long ones`() {
        let cause = String(repeating: "crash loop ", count: 15)
        let noise = String(repeating: "rpc error ", count: 180)
        #expect("\(cause); \(noise); \(noise)".brief.hasPrefix("\(cause); rpc error"))
    }

    @Test func `of many parts the first are kept`() {
        let brief = (1...40).map { "probe \($0): no answer" }.joined(separator: "; ").brief
        #expect(brief.hasPrefix("probe 1: no answer; ") && brief.hasSuffix("probe 5: no answer; and 35 more"))
    }

    @Test func `the next step is never left out`() {
        let reason = String(repeating: "no answer; ", count: 40) + "next: start it; then run this again"
        #expect(reason.brief.hasSuffix("and 35 more; next: start it; then run this again"))
    }

    @Test func `a command stays in one part`() {
        #expect("`a; b` failed (c; d); e `; f".clauses == ["`a; b` failed (c; d)", "e `", "f"])
    }
}
