/// The part of a statement that ties it into the chain.
///
/// Most checks need only this, and decoding only this takes a quarter of the time.
struct StatementOutline: Decodable, Sendable {
    private struct Predicate: Decodable {
        struct Drill: Decodable {
            var schema: String
            var link: ChainLink
            var folder: String
            var verdict: Verdict.Result
        }
        var recoveryDrill: Drill
    }

    private enum CodingKeys: String, CodingKey {
        case type = "_type"
        case predicate
        case predicateType
    }

    private let type: String
    private let predicate: Predicate
    private let predicateType: String

    /// The entry's place in the chain.
    var link: ChainLink { predicate.recoveryDrill.link }
    /// The case's folder, below the evidence folder.
    var folder: String { predicate.recoveryDrill.folder }
    var verdict: Verdict.Result { predicate.recoveryDrill.verdict }

    /// Whether the statement has the types and the schema that this code reads.
    var isOfKnownType: Bool {
        type == Statement.type && predicateType == Statement.predicateType
            && predicate.recoveryDrill.schema == DrillEntry.currentSchema
    }
}
