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
        let brief = Explanation([
            "applications: \(noise)no such host", "pods: coredns is in a crash loop", "erp: \(noise)",
        ]).brief.sentence
        #expect(brief.count <= 400)
        #expect(
            brief.hasPrefix("applications: rpc error")
                && brief.contains("no such host; pods: coredns is in a crash loop; and 1 more"))
    }

    @Test func `of many facts the first are kept, and the next step`() {
        let brief = Explanation((1...40).map { "probe \($0)" }, next: "start it").brief.sentence
        #expect(brief.hasPrefix("probe 1; ") && brief.hasSuffix("probe 5; and 35 more; next: start it"))
    }

    @Test func `an error keeps its parts in a sentence, whatever a program has printed`() {
        let error: any Error = DrillError("no answer", lastSeen: "a; next: b", next: "start it")
        let explanation: Explanation = "not healthy: \(error)"
        #expect(
            explanation.map(\.withoutQuoteMarks)
                == Explanation(["not healthy: no answer", "last seen: a; next: b"], next: "start it"))
    }
}
