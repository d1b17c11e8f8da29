import Findings
import Testing

struct FateTests {
    private struct Loss: Finding {
        let subject = "db: table orders"
        var isInBase = false
        var isHarmless = false
        var isCertain = true

        func entries(among declared: Declarations) -> [String] { declared.matching(subject) }
    }

    private func fate(of loss: Loss, entry: String = "db: table sessions", isDoubted: Bool = false) -> Fate {
        Fate(of: loss, among: Declarations(patterns: [entry]), isDoubted: isDoubted)
    }

    @Test func `the first reason that applies gives the fate`() {
        var loss = Loss(isInBase: true, isHarmless: true, isCertain: false)
        #expect(fate(of: loss, entry: "db: *") == .inBase)
        loss.isInBase = false
        #expect(fate(of: loss, entry: "db: *") == .declared(by: ["db: *"]))
        #expect(fate(of: loss) == .harmless)
        loss.isHarmless = false
        #expect(fate(of: loss) == .unchecked)
        loss.isCertain = true
        #expect(fate(of: loss) == .harm)
    }

    @Test func `a doubt about the host turns only harm into an unchecked finding`() {
        #expect(fate(of: Loss(), isDoubted: true) == .unchecked)
        #expect(fate(of: Loss(isHarmless: true), isDoubted: true) == .harmless)
    }
}
