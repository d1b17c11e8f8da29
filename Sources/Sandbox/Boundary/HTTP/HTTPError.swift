/// Why there is no answer.
///
/// It names method and URL, never header fields, query or body, which may hold secrets.
package struct HTTPError: Error, Sendable, CustomStringConvertible {
    /// The kinds of failure that a drill tells apart.
    package enum Kind: String, Sendable {
        /// Nothing listens on the socket.
        case refused
        /// No complete answer within the deadline.
        case timedOut
        /// The certificate or the handshake was wrong.
        case tls
        /// The far end closed the connection without a complete answer.
        ///
        /// A refusing port behind a forward gives this or `refused`, depending on which end is quicker.
        case dropped
        /// An isolation rule refused the request; `rule` says which.
        case walled
        /// Anything else: an answer that is not HTTP or is too large, or a request that makes no sense.
        case malformed
    }

    /// Which kind of failure.
    package var kind: Kind
    /// Method and URL without query.
    package var request: String
    /// The Unix socket's path.
    package var socket: String
    /// libcurl's own message, or what kept the request from being sent.
    package var detail: String
    /// Wall-clock seconds until it failed.
    package var seconds: Double
    /// The isolation rule that refused the request; nil for every kind but `walled`.
    package var rule: WallRule?

    /// The request, its socket, the kind of failure, the time it took and the reason, in one line.
    package var description: String {
        "\(request) over \(socket) \(kind.rawValue) after \(Duration.seconds(seconds).inWords): \(detail)"
            + (rule.map { "; \($0.explanation)" } ?? "")
    }
}
