package import Basics
package import Foundation

extension Redactor {
    /// Redacts every string in a JSON document, where a secret may be escaped.
    package func redact(json: Data) throws -> Data {
        try JSONEncoder().encode(redact(JSONDecoder().decode(JSONValue.self, from: json)))
    }

    /// The value with every string in it redacted; verdicts depend on keys and names, so those are treated gently.
    func redact(_ value: JSONValue, isName: Bool = false) -> JSONValue {
        switch value {
        case .null, .bool, .integer, .number: value
        case .string(let text): .string(isName ? redact(name: text) : redact(text))
        case .array(let values): .array(values.map { redact($0, isName: isName) })
        case .object(let fields):
            .object(
                Dictionary(
                    fields.map { (redact(name: $0), redact($1, isName: JSONValue.names.contains($0))) },
                    uniquingKeysWith: { first, _ in first }))
        }
    }
}

extension JSONValue {
    /// The fields by which the gate finds a verdict's case, store and allowances.
    fileprivate static let names: Set = ["profile", "drill", "case", "section", "store", "mayDiffer"]

    /// Whether a redactor would remove a value behind a secret's name from one of the strings.
    var hasNamedSecret: Bool {
        switch self {
        case .null, .bool, .integer, .number: false
        case .string(let text):
            SecretLook.hasSecretName(text) && !SecretLook.namedValue.places(in: text).isEmpty
        case .array(let values): values.contains(where: \.hasNamedSecret)
        case .object(let fields): fields.contains { !Self.names.contains($0) && $1.hasNamedSecret }
        }
    }
}
