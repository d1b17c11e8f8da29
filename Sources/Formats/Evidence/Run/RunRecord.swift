package import Foundation

/// The conditions of a whole run, such as host, lab and sources: the content of `run.json`.
///
/// It is written when the run opens and again whenever more is known. What is not known is left out.
package struct RunRecord: Codable, Sendable, Equatable {
    /// The schema that this code writes.
    package static let currentSchema = "drill-run/1"

    /// The form of this file, `drill-run/1`.
    package var schema: String
    /// The run's name, which is also its folder's; the store sets it when the run opens.
    package internal(set) var id: String
    /// What its evidence is about; absent in older runs.
    package var shelf: EvidenceShelf?
    /// When the run opened.
    package var started: Timestamp
    /// The computer that it ran on.
    package var host: Host
    /// How guests' instructions were run, and what was tried before; absent for containers.
    package var accelerator: Acceleration?
    /// What made the machines: `containers` or `qemu`.
    package var provider: String?
    /// What that provider cannot represent, one sentence each; absent if it names nothing.
    package var providerLimits: [String]?
    /// The hosts outside the sandbox that stayed reachable during drills, with wildcards; absent if there were none.
    package var reachableHosts: [String]?
    /// The lab's profile.
    package var profile: String?
    /// What stood in for parts of prod.
    package var substitutions: [Substitution]
    /// What was observed in the guests, compared with prod and with what the profile declares.
    package var observed: [ParityObservation]
    /// When ``observed`` was recorded, which may have been in an earlier run of the same checkpoint.
    package var observedAt: Timestamp?
    /// The commit of the checkout; absent outside one.
    package var commit: String?
    /// Whether the checkout differed from that commit.
    package var dirty: Bool?
    /// The digests of what went into the run.
    package var digests: Digests
    /// The checks which show that nothing outside could be reached.
    package var boundary: [BoundaryCheck]
    /// Whether somebody turned off the sandbox's isolation on purpose.
    package var wallLowered: Bool
    /// The game day that the run is part of; absent if it is part of none.
    package var gameDay: String?
    /// The head of the mutations' trail when the run opened; absent if there was none.
    ///
    /// With this, a saved head of the verdicts' trail also shows whether controls were removed.
    package internal(set) var mutationsHead: ChainHead?

    /// The record at the start of a run, when only the host is known.
    package init(started: Timestamp = .now) {
        schema = RunRecord.currentSchema
        id = ""
        self.started = started
        host = .current
        substitutions = []
        observed = []
        digests = Digests()
        boundary = []
        wallLowered = false
    }

    /// Reads a run's folder; throws ``EvidenceError`` when `run.json` is missing or is not what this code writes.
    package init(run folder: URL) throws {
        let file = folder.appending(path: CaseFiles.run)
        do {
            self = try EvidenceJSON.decoder.decode(RunRecord.self, from: Data(contentsOf: file))
        } catch {
            throw EvidenceError(.unreadable, "\(file.path) cannot be read: \(DecodingProblem.text(error))")
        }
        guard schema == RunRecord.currentSchema else {
            throw EvidenceError(
                .unreadable, "\(file.path) has the schema '\(schema)', not '\(RunRecord.currentSchema)'")
        }
    }
}

/// SHA-256 digests, in lower-case hexadecimal, of what went into a run; absent until known.
package struct Digests: Codable, Sendable, Equatable {
    /// What configured the guests: the files of ``ProfileMaterials``.
    package var plays: String?
    /// What the machine image was built from: its key in the cache.
    package var image: String?
    /// The parity manifest.
    package var parity: String?
    /// The runbook, whole.
    package var runbook: String?
    /// The files that the runbook's steps may call, by their paths beside it; absent if it names none.
    package var runbookFiles: String?
    /// Git's tree id of each seeded clone, or `edited`, keyed by name; absent if verdicts are bound to no clone.
    package var clones: [String: String]?
    /// The digest of each ``ProfileMaterials/Part``, so that the gate does not need the commit; absent in older runs.
    package var parts: [String: String]?
    /// The ``lab(plays:clones:)`` digest of the restored lab, which for `apply` is the base; absent in older runs.
    package var builtFrom: String?
    /// The checkpoint that was restored.
    package var checkpoint: String?
    /// The harness's sources: `Package.swift` and everything under `Sources/`.
    package var harness: String?

    /// Creates a set of the digests that are known.
    package init(
        plays: String? = nil, image: String? = nil, parity: String? = nil, runbook: String? = nil,
        checkpoint: String? = nil, harness: String? = nil
    ) {
        self.plays = plays
        self.image = image
        self.parity = parity
        self.runbook = runbook
        self.checkpoint = checkpoint
        self.harness = harness
    }

    /// One digest for the files that a lab was built from, in all its repositories.
    package static func lab(plays: String?, clones: [String: String]?) -> String? {
        plays.map { SourceDigest.of(["plays": $0, "clones": SourceDigest.of(clones ?? [:])]) }
    }
}
