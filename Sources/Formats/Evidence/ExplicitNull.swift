/// An optional that is encoded as `null` when it is nil; a plain optional would leave out the key.
///
/// A missing key is read as nil.
@propertyWrapper

package struct ExplicitNull<Value: Codable & Sendable & Equatable>: Codable, Sendable, Equatable {
    /// The value, if it is known.
    package var wrappedValue: Value?

    /// Wraps a value; nil for one that is not known.
    package init(wrappedValue: Value? = nil) { self.wrappedValue = wrappedValue }

    /// Reads the value, or null.
    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        wrappedValue = container.decodeNil() ? nil : try container.decode(Value.self)
    }

    /// Writes the value, or null.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(wrappedValue)
    }
}

extension KeyedDecodingContainer {
    /// Reads an optional whose key may be missing; synthesized conformances call this method.
    package func decode<Value>(
        _ type: ExplicitNull<Value>.Type, forKey key: Key
    ) throws -> ExplicitNull<Value> {
        ExplicitNull(wrappedValue: try decodeIfPresent(Value.self, forKey: key))
    }
}
