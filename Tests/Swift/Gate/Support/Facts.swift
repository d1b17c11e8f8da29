import Evidence
import Foundation
import Runbooks

@testable import Gate

/// Makes the evidence that the header of a change in the corpus describes.
struct Facts {
    let configuration: GateConfiguration
    static let now = Date(timeIntervalSince1970: 1_795_600_000)

    /// This repository's present rules, with a map, a policy and a parity manifest that are frozen for the tests.
    static let shared = Result { try readConfiguration() }

    /// Reads the configuration, with `change` applied to the text of one file, by default the map.
    static func readConfiguration(
        changing changed: String = GateConfiguration.mapFile, _ change: @escaping (String) -> String = { $0 }
    ) throws -> GateConfiguration {
        let checkout = CorpusEntry.folder.deletingLastPathComponent().deletingLastPathComponent()
            .deletingLastPathComponent()
        return try GateConfiguration { path throws(GateError) in
            let frozen = CorpusEntry.folder.appending(path: "Law/\(path.split(separator: "/").last ?? "")")
            let file = path == GateConfiguration.rulesFile ? checkout.appending(path: path) : frozen
            guard let data = FileManager.default.contents(atPath: file.path) else {
                throw GateError("there is no \(file.path)")
            }
            let text = String(decoding: data, as: UTF8.self)
            return path.hasSuffix(changed) ? change(text) : text
        }
    }

    /// The row's materials, each marked as changed if one of these files or sections belongs to it.
    static func materials(
        _ row: RecoveryMap.Row, touching paths: [String], sections: String
    ) -> [Material: String] {
        var materials: [Material: String] = [:]
        for material in Material.allCases {
            let isTouched =
                paths.contains {
                    material.includes($0, profile: .init(profile: row.profile))
                }
                || (material == .section && sections.contains(row.section))
            materials[material] = isTouched ? "changed" : "as before"
        }
        return materials
    }

    /// The verdicts that the field `evidence` of a header describes.
    func verdicts(_ evidence: String, touching paths: [String], sections: String) throws -> [ProvenVerdict] {
        if evidence == "none" { return [] }
        let words = evidence.components(separatedBy: ", ")
        let isAfter = words[0] == "after"
        let missing = words.dropFirst().first { $0.hasPrefix("but not ") }?.dropFirst(8)
        var verdicts: [ProvenVerdict] = []
        for row in configuration.map.rows {
            for name in row.cases where missing.map({ $0 != "\(row.drill)/\(name)" }) ?? true {
                var verdict = ProvenVerdict(
                    run: "r1", profile: row.profile, drill: row.drill, case: name)
                verdict.result = .passed
                verdict.reason = "whole again"
                verdict.faultKind = row.drill == "PowerCut" ? "power cut" : "vault killed"
                verdict.faultConfirmed = true
                verdict.commit = "c1"
                verdict.dirty = false
                verdict.materials = Self.materials(
                    row, touching: isAfter ? paths : [], sections: isAfter ? sections : "")
                verdict.isTrusted = true
                verdict.signer = "operator"
                verdict.substitutions = Self.substitutions
                verdict.isolationProblem = nil
                verdict.finished = Self.now.addingTimeInterval(-3600)
                verdicts.append(verdict)
            }
        }
        for word in words.dropFirst() { Self.spoil(&verdicts, word) }
        return verdicts
    }

    private static func spoil(_ verdicts: inout [ProvenVerdict], _ word: String) {
        func each(_ change: (inout ProvenVerdict) -> Void) {
            for index in verdicts.indices { change(&verdicts[index]) }
        }
        switch word {
        case "unsigned": each { ($0.isTrusted, $0.signer) = (false, nil) }
        case "foreign key": each { ($0.isTrusted, $0.signer) = (false, "mallory") }
        case "dirty": each { $0.dirty = true }
        case "old": each { $0.finished = now.addingTimeInterval(-36 * 86_400) }
        case "future": each { $0.finished = now.addingTimeInterval(7_200) }
        case "wall lowered": each { $0.isolationProblem = "isolation was switched off (DRILL_WALL=lowered)" }
        case "failed":
            var later = verdicts
            for index in later.indices { later[index].result = .failed }
            verdicts += later
        case "failed dirty":
            var later = verdicts
            for index in later.indices { (later[index].result, later[index].dirty) = (.failed, true) }
            verdicts += later
        case "unproven": each { ($0.result, $0.reason, $0.finished) = (.unproven, Verdict.noVerdictYet, nil) }
        case "none began": verdicts = []
        case "unconfirmed": each { $0.faultConfirmed = false }
        case "drifted": each { $0.drift = ["Vault"] }
        case "other profile": each { $0.profile = "shop" }
        case "unknown stand-in":
            each { $0.substitutions.append(.init(component: "DNS", standIn: "dnsmasq", reason: "r")) }
        case "unknown commit": each { $0.materials = nil }
        default: break
        }
    }

    /// The stand-ins that the lab's verdicts declare.
    static let substitutions = [
        Substitution(component: "nodes", standIn: "three QEMU machines 3 x x86_64", reason: "r"),
        Substitution(component: "Vault", standIn: "OpenBao 2.7.2", reason: "r"),
        Substitution(component: "k3s", standIn: nil, reason: "r"),
        Substitution(
            component: "Longhorn",
            standIn: "GlusterFS, replica 3 with quorum, bitrot detection and self-heal 10.3", reason: "r"),
        Substitution(component: "Vault Secrets Operator", standIn: nil, reason: "r"),
        Substitution(
            component: "PostgreSQL", standIn: "PostgreSQL, Debian's package under systemd 15", reason: "r"),
    ]
}
