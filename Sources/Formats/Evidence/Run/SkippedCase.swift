package import Foundation

/// A case that a run left out because its provider lacks a capability, or a variant that does not apply.
///
/// These are kept in the run's `not-run.json`. The chain does not cover that file: it can only say that something was
/// not drilled, and the gate asks for a verdict either way.
package struct SkippedCase: Codable, Sendable, Hashable {
    private struct File: Codable {
        var schema = SkippedCase.schema
        var cases: [SkippedCase]
    }

    private static let schema = "drill-not-run/1"
    private static let fileName = "not-run.json"

    /// The drill, such as `PowerCut`.
    package var drill: String
    /// The case within it.
    package var `case`: String
    /// The capabilities that the case needs and the provider lacks, such as `volatile-disk`.
    package var missingCapabilities: [String]
    /// The command that runs the case on a provider that has them.
    package var command: String
    /// The bad-night variant, if this is one that no provider would run.
    package var badNight: Verdict.BadNight?
    /// Why that variant does not apply.
    package var reason: String?

    /// Describes a case that was not run.
    package init(drill: String, case: String, missingCapabilities: [String], command: String) {
        self.drill = drill
        self.case = `case`
        self.missingCapabilities = missingCapabilities
        self.command = command
    }

    /// Why the case has no verdict, or how to get one.
    package var words: String {
        reason.map { "not applicable: \($0)" } ?? "not run here; run it with: \(command)"
    }

    /// The cases that the run in this folder left out; empty if it left out none.
    ///
    /// - Throws: ``EvidenceError`` if the list is there and cannot be read.
    package static func all(inRun folder: URL) throws -> [SkippedCase] {
        let url = folder.appending(path: fileName)
        guard FileManager.default.fileExists(atPath: url.path) else { return [] }
        let file: File
        do {
            file = try EvidenceJSON.decoder.decode(File.self, from: Data(contentsOf: url))
        } catch {
            throw EvidenceError(.unreadable, "\(url.path) cannot be read: \(DecodingProblem.text(error))")
        }
        guard file.schema == schema else {
            throw EvidenceError(.unreadable, "\(url.path) has the schema '\(file.schema)', not '\(schema)'")
        }
        return file.cases
    }

    static func write(_ cases: [SkippedCase], toRun folder: URL) throws {
        let cleaned = try Redactor.none.evidence(of: File(cases: cases))
        try Files.replace(folder.appending(path: fileName), with: EvidenceJSON.pretty.encode(cleaned))
    }
}
