/// An in-toto Statement v1 about one case of a drill, with the test-result predicate v0.1.
///
/// Source: https://github.com/in-toto/attestation/blob/main/spec/predicates/test-result.md. That predicate has no
/// "unproven": an unproven case is `FAILED` here, since only a passed case counts, and `recoveryDrill.verdict` tells
/// the two apart. `WARNED` is never used.
package struct Statement: Codable, Sendable, Equatable {
    /// The statement's type; no other is accepted.
    static let type = "https://in-toto.io/Statement/v1"
    /// The predicate's type; no other is accepted.
    static let predicateType = "https://in-toto.io/attestation/test-result/v0.1"

    /// What the case was run with, by digest; subjects without a known digest are in ``DrillEntry/unknown`` instead.
    var subject: [Resource]
    /// The result, and the details of the case.
    var predicate: Predicate
    private var type = Statement.type
    private var predicateType = Statement.predicateType

    private enum CodingKeys: String, CodingKey {
        case type = "_type"
        case subject
        case predicateType
        case predicate
    }

    init(subject: [Resource], predicate: Predicate) {
        self.subject = subject
        self.predicate = predicate
    }

    /// The things that a case was run with; the raw value is the subject's name in a statement.
    package enum Subject: String, Sendable, CaseIterable {
        /// The runbook's section, its exact text.
        case section
        /// The columns of the row in RECOVERY_MAP.md that people edit.
        case mapRow
        /// The plays and everything else that configured the guests.
        case plays
        /// What the machine image was built from.
        case image
        /// The parity manifest.
        case parity
        /// The drill's own sources.
        case drill
        /// The harness's sources.
        case harness
        /// The commit of the checkout, under `gitCommit`.
        case commit
    }

    /// The digest of a subject; nil when it was not known.
    package func digest(of wanted: Subject) -> String? {
        subject.first { $0.name == wanted.rawValue }?.digest.values.first
    }

    /// A thing and its digest: in-toto's ResourceDescriptor.
    struct Resource: Codable, Sendable, Equatable {
        /// A subject's name, or a file's path below the evidence folder.
        var name: String
        /// The digest by algorithm: `sha256`, or `gitCommit` for a commit.
        var digest: [String: String]

        init(name: String, digest: [String: String]) {
            self.name = name
            self.digest = digest
        }

        init(name: String, sha256: String) { self.init(name: name, digest: ["sha256": sha256]) }
    }

    /// The test-result predicate.
    struct Predicate: Codable, Sendable, Equatable {
        /// `PASSED` or `FAILED`.
        var result: String
        /// The test's configuration: the run's `run.json`.
        var configuration: [Resource]
        /// The case's name, if it passed.
        var passedTests: [String]
        /// The case's name, if it did not pass.
        var failedTests: [String]
        /// What in-toto has no field for.
        var recoveryDrill: DrillEntry
    }
}
