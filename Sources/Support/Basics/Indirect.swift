/// Keeps a large struct on the heap, and still gives it the semantics of a value.
///
/// The compiler writes the code that copies a struct again for each type that contains it, and in each file that uses
/// it. With this wrapper, that code copies one reference. Each change of the value allocates, so avoid it in a hot loop.
@propertyWrapper
package indirect enum Indirect<Value> {
    case boxed(Value)

    package init(wrappedValue: Value) { self = .boxed(wrappedValue) }

    package var wrappedValue: Value {
        get {
            switch self {
            case .boxed(let value): value
            }
        }
        set { self = .boxed(newValue) }
    }
}

extension Indirect: Sendable where Value: Sendable {}
extension Indirect: Equatable where Value: Equatable {}
extension Indirect: Hashable where Value: Hashable {}

extension Indirect: Decodable where Value: Decodable {
    package init(from decoder: any Decoder) throws {
        self = .boxed(try decoder.singleValueContainer().decode(Value.self))
    }
}

extension Indirect: Encodable where Value: Encodable {
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(wrappedValue)
    }
}

extension KeyedDecodingContainer {
    /// Reads a missing key as nil, as for a plain optional; synthesized conformances call this method.
    package func decode<Value: Decodable>(_ type: Indirect<Value?>.Type, forKey key: Key) throws
        -> Indirect<Value?>
    {
        .boxed(try decodeIfPresent(Value.self, forKey: key))
    }
}

extension KeyedEncodingContainer {
    /// Leaves out the key of nil, as for a plain optional; synthesized conformances call this method.
    package mutating func encode<Value: Encodable>(_ value: Indirect<Value?>, forKey key: Key) throws {
        try encodeIfPresent(value.wrappedValue, forKey: key)
    }
}
