import Foundation

/// What a drill does, declared once for its suite and for the commands that explain it or run it by hand.
package struct Experiment: Sendable {
    /// Its name: the suite's under `Drills/`, and the drill's in RECOVERY_MAP.md.
    package let name: String
    /// What goes wrong, in one sentence.
    package let breaks: String
    /// What makes it fail, in one sentence.
    package let fails: String
    /// How long one step of the section may take before it is cut off.
    var stepDeadline = Duration.seconds(400)
    /// The ways in which it goes wrong; each starts from a freshly restored lab.
    package let cases: [ExperimentCase]

    /// The cases that CASES names, separated by semicolons as in RECOVERY_MAP.md (`one; another`); all if it names
    /// none.
    package var asked: [ExperimentCase] { asked(by: Settings.current.variables) }

    func asked(by environment: [String: String]) -> [ExperimentCase] {
        let names = Self.names(environment["CASES"] ?? "")
        return names.isEmpty ? cases : cases.filter { names.contains($0.name) }
    }

    /// The drills that have any of the cases named in a text, which is written like `CASES`; all if it names none.
    ///
    /// - Throws: ``DrillError`` for a case that no drill has: a typo would otherwise be skipped silently.
    package static func having(_ text: String) throws -> [Experiment] {
        let names = names(text)
        for name in names where !all.contains(where: { $0.cases.contains { $0.name == name } }) {
            throw DrillError(
                "no drill has a case \"\(name)\"", lastSeen: "CASES: \(text)",
                next:
                    "`drillctl explain DRILL` lists a drill's cases; give their full names, separated by semicolons"
            )
        }
        return names.isEmpty ? all : all.filter { $0.cases.contains { names.contains($0.name) } }
    }

    private static func names(_ text: String) -> [String] {
        text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    /// Every drill there is.
    package static let all: [Experiment] = [
        vaultSeal, nodeKill, nodeLoss, powerCut, databaseDrop, storageCorruption, diskTrouble,
        totalLoss,
    ]

    /// The drill of a name.
    ///
    /// - Throws: ``DrillError`` with the names of those there are.
    package static func named(_ name: String) throws -> Experiment {
        guard let found = all.first(where: { $0.name.lowercased() == name.lowercased() }) else {
            throw DrillError(
                "no drill is called \(name)",
                next: "name one of \(all.map(\.name).joined(separator: ", "))")
        }
        return found
    }

    /// The first case whose name contains a text, ignoring case.
    ///
    /// - Throws: ``DrillError`` with the names of those there are.
    package func one(matching text: String) throws -> ExperimentCase {
        guard let found = cases.first(where: { $0.name.lowercased().contains(text.lowercased()) }) else {
            throw DrillError(
                "\(name) has no case that matches \"\(text)\"",
                next: "choose one of these: \(cases.map(\.name).joined(separator: "; "))")
        }
        return found
    }
}
