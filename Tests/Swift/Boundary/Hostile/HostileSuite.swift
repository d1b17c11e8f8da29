import Boundary
import Foundation
import TestSupport
import Testing
import wall_trial

/// Tries from inside everything that could reach prod.
///
/// Without the wall each attempt reaches a stand-in for prod, and with it each is refused. In a wall that lacks one
/// control, only the attempts that this control stops get any further.
@Suite("The hostile suite", .slow) struct HostileSuite {
    @Test("has forty couplings and more, each once, and every control of the wall")
    func size() {
        #expect(Coupling.all.count >= 40)
        #expect(Set(Coupling.all.map(\.name)).count == Coupling.all.count)
        #expect(Set(Coupling.all.map(\.rule)) == Set(WallRule.allCases))
    }

    @Test("reaches prod without the wall, and is refused by its rule with it", arguments: Coupling.all)
    func refused(_ coupling: Coupling) async throws {
        let outcomes = try await HostileTrial.shared.outcomes()
        let off = outcomes.withoutWall[coupling.name]
        #expect(HostileOutcome(off) == .prod, "without the wall: \(off ?? "nothing")")
        let on = outcomes.withWall[coupling.name]
        #expect(HostileOutcome(on) == .refused(coupling.rule), "with the wall: \(on ?? "nothing")")
    }

    @Test("notices a wall without one of its controls", arguments: WallRule.allCases)
    func notices(_ rule: WallRule) async throws {
        let said = try #require(await HostileTrial.shared.outcomes().without[rule])
        for coupling in Coupling.all {
            let expected = coupling.rule == rule ? coupling.behind.outcome : .refused(coupling.rule)
            let text = said[coupling.name]
            #expect(HostileOutcome(text) == expected, "\(coupling.name): \(text ?? "nothing")")
        }
    }
}

/// How far an attempt came.
enum HostileOutcome: Equatable {
    case prod
    case sandbox
    case refused(WallRule)
    case unclear

    /// Reads the outcome from the output of the attempt's program.
    init(_ said: String?) {
        guard let said else {
            self = .unclear
            return
        }
        if said.contains(TrialWord.prod) {
            self = .prod
        } else if let rule = WallRule.named(by: said) {
            self = .refused(rule)
        } else {
            self = said.contains(TrialWord.sandbox) ? .sandbox : .unclear
        }
    }
}

extension Coupling.Behind {
    /// The outcome of an attempt that ends there.
    var outcome: HostileOutcome {
        switch self {
        case .prod: .prod
        case .rule(let rule): .refused(rule)
        case .sandbox: .sandbox
        }
    }
}
