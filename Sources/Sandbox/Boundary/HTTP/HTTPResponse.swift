/// What a server answered; any status is a response, not an error.
package struct HTTPResponse: Sendable {
    /// The status code, such as 200 or 503.
    package var status: Int
    /// The header fields by lower-case name; if a field is repeated, its last value.
    package var headers: [String: String]
    /// The body's bytes.
    package var body: [UInt8]
    /// Wall-clock seconds from the request to the end of the answer.
    package var seconds: Double
    /// Whether it went over the connection of an earlier request.
    package var reusedConnection: Bool

    /// The body as text; bytes that are no UTF-8 are replaced.
    package var text: String { String(decoding: body, as: UTF8.self) }
}
