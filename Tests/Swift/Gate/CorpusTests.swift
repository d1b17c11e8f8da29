import Evidence
import Foundation
import Runbooks
import Testing

@testable import Gate

/// Every change of the corpus gets the decision that was written down for it before the rules existed.
@Suite struct CorpusTests {
    @Test("The corpus is there, with each way to decide")
    func size() {
        #expect(CorpusEntry.all.count >= 100)
        #expect(Set(CorpusEntry.all.map { $0.said["decision"] }) == ["accept", "refuse", "cannot tell"])
    }

    @Test(arguments: CorpusEntry.all)
    func decision(of entry: CorpusEntry) throws {
        let expected = try #require(entry.said["decision"])
        let because = entry.said["because"]
        do {
            let change = try ChangeDiff(diff: entry.diff)
            let decision = try decide(change, entry)
            #expect((decision.isAccepted ? "accept" : "refuse") == expected, "\(decision.allReasons)")
            let classes = try #require(entry.said["classes"])
            let found =
                decision.classes.count == ChangeClass.allCases.count
                ? "every" : decision.classes.map(\.rawValue).sorted().joined(separator: ", ")
            #expect(found == (classes == "none" ? "" : classes), "\(decision.touches)")
            if let because {
                #expect(decision.allReasons.contains { $0.contains(because) }, "\(decision.allReasons)")
            } else {
                #expect(decision.allReasons.isEmpty)
            }
        } catch let error as GateError {
            #expect(expected == "cannot tell", "\(error)")
            #expect(error.description.contains(because ?? "?"), "\(error)")
        }
    }

    private func decide(_ change: ChangeDiff, _ entry: CorpusEntry) throws -> Decision {
        let configuration = try Facts.shared.get()
        let paths = change.files.map(\.path)
        let sections = entry.said["sections"] ?? ""
        let evidence = try #require(entry.said["evidence"])
        let gate = PromotionGate(
            configuration: configuration,
            verdicts: try Facts(configuration: configuration).verdicts(
                evidence, touching: paths, sections: sections),
            requiresSignature: true, areFilesApproved: evidence.contains("decided"), now: Facts.now
        ) { Facts.materials($0, touching: paths, sections: sections) }
        return try gate.decide(change)
    }

    /// If a misspelt key were ignored, a stand-in could count where it must not.
    @Test(
        "A manifest with a key that nobody reads is refused",
        arguments: [
            "changeClasses": "changeClases", "cannotRepresent": "cannotrepresent",
            "kind: absence": "kind: abscence",
        ])
    func misspeltManifest(key: String, misspelt: String) {
        let error = #expect(throws: GateError.self) {
            _ = try Facts.readConfiguration(changing: "parity.yml") {
                $0.replacingOccurrences(of: key, with: misspelt)
            }
        }
        let word = misspelt.split(separator: " ").last ?? ""
        #expect(error?.description.contains(word) == true, "\(error.map(\.description) ?? "no error")")
    }

    @Test("What is a profile's own shows in its own lab alone")
    func ownFilesOfAProfile() throws {
        let configuration = try Facts.readConfiguration { map in
            let row = map.split(separator: "\n").first { $0.contains("| VaultSeal |") } ?? ""
            return map.replacing(row, with: "\(row)\n\(row.replacing("| cluster |", with: "| shop |"))")
        }
        func decide(_ diff: String) throws -> Decision {
            let change = try ChangeDiff(diff: diff)
            let paths = change.files.map(\.path)
            let verdicts = try Facts(configuration: configuration).verdicts(
                "after", touching: paths, sections: "")
            let gate = PromotionGate(
                configuration: configuration, verdicts: verdicts.filter { $0.profile == "cluster" },
                requiresSignature: true,
                now: Facts.now
            ) { Facts.materials($0, touching: paths, sections: "") }
            return try gate.decide(change)
        }
        let diff = try #require(CorpusEntry.all.first { $0.name == "vault-configuration" }).diff
        #expect(try decide(diff).allReasons == [])
        let other = try decide(diff.replacing("Fixtures/cluster/", with: "Fixtures/shop/"))
        #expect(other.drills.filter { !$0.missing.isEmpty }.map(\.profile) == ["shop"])
        #expect(
            other.reasons.count == 1 && other.reasons[0].contains("ansible of profile shop has no drill"))
    }

    @Test("A drill that plays two sections of a profile is asked for both")
    func twoSectionsOfOneDrill() throws {
        let verdicts = try Facts(configuration: Facts.shared.get()).verdicts(
            "after", touching: [], sections: "")
        let configuration = try Facts.readConfiguration { map in
            let row = map.split(separator: "\n").first { $0.contains("| VaultSeal |") } ?? ""
            var cells = row.split(separator: "|", omittingEmptySubsequences: false).map(String.init)
            (cells[2], cells[4]) = (" Vault hangs ", " its process stands still ")
            return map.replacingOccurrences(of: row, with: "\(row)\n\(cells.joined(separator: "|"))")
        }
        let change = try ChangeDiff(
            diff: try #require(CorpusEntry.all.first { $0.name == "vault-configuration" }).diff)
        let gate = PromotionGate(
            configuration: configuration, verdicts: verdicts, requiresSignature: true, now: Facts.now
        ) {
            Facts.materials($0, touching: [], sections: "")
        }
        let missing = try gate.decide(change).drills.filter { !$0.missing.isEmpty }
        #expect(missing.map(\.section) == ["Vault hangs"])
    }
}

extension Decision {
    /// Every reason in words, including those of single cases.
    var allReasons: [String] {
        reasons
            + drills.flatMap { drill in
                drill.missing.flatMap { one in
                    one.obstacles.map { "\(drill.drill)/\(one.name): \($0.message)" }
                }
            }
    }
}
