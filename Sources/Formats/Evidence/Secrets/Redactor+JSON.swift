package import Basics
package import Foundation

extension Redactor {
    /// Redacts every string in a JSON document, where a secret may be escaped; quotes stay, without their marks.
    package func redact(json: Data) throws -> Data {
        let value = try JSONDecoder().decode(JSONValue.self, from: json)
        return try JSONEncoder().encode(value.mapTexts { text, _ in redact(text.withoutQuoteMarks) })
    }

    /// A value as evidence keeps it: without quotes, secrets and the queries of addresses.
    ///
    /// Each writer of a file that the chain covers gets its content from here.
    func evidence(of value: any Encodable) throws -> JSONValue {
        try redact(EvidenceJSON.tree(value)) { $0.withoutQuotes }
    }

    /// A value as the terminal shows it, with its quotes.
    func local(_ value: any Encodable) throws -> JSONValue {
        try redact(EvidenceJSON.tree(value)) { $0.withoutQuoteMarks }
    }

    private func redact(_ value: JSONValue, quotes: (String) -> String) -> JSONValue {
        value.mapTexts { text, field in
            let cleaned = redact(quotes(text))
            return Self.names.contains(field) ? cleaned : cleaned.withoutQueries
        }
    }

    /// The fields that the gate compares with what the user has written.
    private static let names: Set = ["profile", "drill", "case", "title", "store", "mayDiffer"]
}

extension JSONValue {
    /// The value with other strings and keys; `change` also gets the name of the field that has the string.
    func mapTexts(in field: String = "", _ change: (_ text: String, _ field: String) -> String) -> JSONValue {
        switch self {
        case .null, .bool, .integer, .number: self
        case .string(let text): .string(change(text, field))
        case .array(let values): .array(values.map { $0.mapTexts(in: field, change) })
        case .object(let fields):
            .object(
                Dictionary(
                    fields.sorted { $0.key < $1.key }.map { (change($0, ""), $1.mapTexts(in: $0, change)) },
                    uniquingKeysWith: { first, _ in first }))
        }
    }
}
