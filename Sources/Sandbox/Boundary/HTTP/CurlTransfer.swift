import CCurl

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// One libcurl handle and its connection.
///
/// It is `Sendable` without a lock, because only its client's worker calls `perform`, one request at a time.
final class CurlTransfer: @unchecked Sendable {
    /// One request as its thread needs it.
    struct Request: Sendable {
        var method: String
        var url: String
        var headers: [String: String]
        var body: [UInt8]?
        var due: ContinuousClock.Instant
        var cancelled: CancelFlag

        /// Method and URL without the query, which may hold a secret.
        var title: String { method + " " + url.prefix { $0 != "?" } }
    }

    let handle: UnsafeMutableRawPointer?
    private let socket: String?
    private(set) var held: HeldSocket?
    let authority: [UInt8]?
    let wall: Wall

    /// Makes a transfer; `socket` is nil only in the isolation proof and the hostile suite, which expect a refusal.
    init(socket: String?, authority: [UInt8]?, wall: Wall = .whole) {
        _ = Self.initialised
        handle = curl_easy_init()
        self.socket = socket
        self.authority = authority
        self.wall = wall
    }

    deinit { curl_easy_cleanup(handle) }

    /// Runs the request to its end on the calling thread.
    func perform(_ request: Request) -> Result<HTTPResponse, HTTPError> {
        let clock = ContinuousClock()
        let start = clock.now
        let exchange = CurlExchange(cancelled: request.cancelled)
        func failure(
            _ kind: HTTPError.Kind, _ detail: String, rule: WallRule? = nil
        ) -> Result<HTTPResponse, HTTPError> {
            .failure(
                HTTPError(
                    kind: kind, request: request.title, socket: socket ?? "no socket", detail: detail,
                    seconds: (clock.now - start) / .seconds(1), rule: rule))
        }
        let left = Int((request.due - start) / .milliseconds(1))
        guard left > 0 else {
            return failure(.timedOut, "earlier requests of this client used up its timeout")
        }

        do { try holdSocket() } catch {
            guard case BoundaryError.link(let path) = error else { return failure(.refused, "\(error)") }
            return failure(.walled, "\(path) has become a link", rule: .links)
        }
        // Reset keeps the open connections and the TLS sessions, and forgets everything else.
        curl_easy_reset(handle)
        guard confine(exchange) else {
            return failure(.walled, "this libcurl cannot be restricted to a Unix socket", rule: .unixSockets)
        }
        let fields = describe(request, milliseconds: left)
        defer { curl_slist_free_all(fields) }
        var message = [CChar](repeating: 0, count: Int(CURL_ERROR_SIZE))
        let code = message.withUnsafeMutableBufferPointer { buffer in
            (request.body ?? []).withUnsafeBufferPointer { body in
                ccurl_set_pointer(handle, CURLOPT_ERRORBUFFER, buffer.baseAddress)
                if request.body != nil {
                    ccurl_set_long(handle, CURLOPT_POSTFIELDSIZE, body.count)
                    ccurl_set_pointer(
                        handle, CURLOPT_POSTFIELDS, UnsafeMutableRawPointer(mutating: body.baseAddress))
                }
                return curl_easy_perform(handle)
            }
        }
        ccurl_set_pointer(handle, CURLOPT_ERRORBUFFER, nil)
        guard code == CURLE_OK else {
            let told = String(
                decoding: message.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
            let detail = told.isEmpty ? String(cString: curl_easy_strerror(code)) : told
            if exchange.refusedFamily != nil { return failure(.walled, detail, rule: .unixSockets) }
            // The code alone is ambiguous: it may also mean that the server answered in an unsupported protocol.
            if code == CURLE_UNSUPPORTED_PROTOCOL, detail.hasPrefix("Protocol ") {
                return failure(.walled, detail, rule: .schemes)
            }
            return failure(Self.kind(of: code, detail), detail)
        }
        return .success(
            HTTPResponse(
                status: information(CURLINFO_RESPONSE_CODE), headers: exchange.headers, body: exchange.body,
                seconds: (clock.now - start) / .seconds(1),
                reusedConnection: information(CURLINFO_NUM_CONNECTS) == 0))
    }

    /// Opens the socket again only if the held one is gone, so that the connection can be kept between requests.
    private func holdSocket() throws {
        guard let socket, held?.isGone ?? true else { return }
        held = nil
        held = try SharedPath(socket, wall: wall).hold()
    }

    private func describe(_ request: Request, milliseconds: Int) -> UnsafeMutablePointer<curl_slist>? {
        ccurl_set_string(handle, CURLOPT_URL, request.url)
        ccurl_set_long(handle, CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
        ccurl_set_long(handle, CURLOPT_TIMEOUT_MS, milliseconds)
        if request.body != nil { ccurl_set_long(handle, CURLOPT_POST, 1) }
        if request.method == "HEAD" { ccurl_set_long(handle, CURLOPT_NOBODY, 1) }
        ccurl_set_string(handle, CURLOPT_CUSTOMREQUEST, request.method)
        // An empty `Expect:` saves a round trip: libcurl does not ask the server before it sends a body.
        var list = curl_slist_append(nil, "Expect:")
        for (name, value) in request.headers { list = curl_slist_append(list, "\(name): \(value)") }
        ccurl_set_list(handle, CURLOPT_HTTPHEADER, list)
        return list
    }

    private func information(_ info: CURLINFO) -> Int {
        var value = 0
        ccurl_get_long(handle, info, &value)
        return value
    }

    /// libcurl's messages when the far end hung up during the handshake, which is no fault of TLS.
    private static let hangUps = ["reset by peer", "SSL_ERROR_SYSCALL", "unexpected eof", "roken pipe"]

    private static func kind(of code: CURLcode, _ detail: String) -> HTTPError.Kind {
        switch code {
        case CURLE_COULDNT_CONNECT: .refused
        case CURLE_OPERATION_TIMEDOUT: .timedOut
        case CURLE_GOT_NOTHING, CURLE_RECV_ERROR, CURLE_SEND_ERROR, CURLE_PARTIAL_FILE: .dropped
        case CURLE_SSL_CONNECT_ERROR where hangUps.contains(where: detail.contains): .dropped
        case CURLE_SSL_CONNECT_ERROR, CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CERTPROBLEM, CURLE_SSL_CIPHER,
            CURLE_SSL_CACERT_BADFILE, CURLE_SSL_ISSUER_ERROR, CURLE_SSL_INVALIDCERTSTATUS:
            .tls
        default: .malformed
        }
    }

    /// Runs once per process, because libcurl's set-up is not safe to run twice at the same time.
    private static let initialised: Bool = {
        HostCommand.ignoreBrokenPipes()
        return curl_global_init(Int(CURL_GLOBAL_DEFAULT)) == CURLE_OK
    }()
}
