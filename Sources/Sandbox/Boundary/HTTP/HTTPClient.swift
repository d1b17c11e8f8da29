import Synchronization

/// Speaks HTTP to one server through a Unix socket; it cannot be made without one.
///
/// It speaks http and https only, follows no redirect, and uses no proxy, cookies, netrc or name resolution. As a
/// second barrier, the open-socket callback refuses everything but AF_UNIX. The connection is kept between requests.
///
/// The requests of one client run one after the other on its own thread. A request that must not wait for others needs
/// a client of its own.
package final class HTTPClient: Sendable {
    /// The path of the Unix socket that every request goes through.
    package let socket: String
    /// Scheme, name and port, such as `https://pi1:8200`; the name is what the certificate is checked against.
    package let base: String
    private let worker: WorkerThread
    private let transfer: CurlTransfer
    private let prod: ProdAddresses
    private let wall: Wall

    /// Makes a client, which connects only when it sends its first request.
    ///
    /// - Parameters:
    ///   - socket: A path without links, which are not followed.
    ///   - authority: The file with the only CA certificates that are trusted; needed for https. It is read now.
    ///   - prod: The addresses that the base may not name, so that no redirect to prod is followed with a new client.
    /// - Throws: `HTTPError` of kind `malformed` when the socket's path is empty, or the base is neither http nor
    ///   https; of kind `walled` when it names an address of prod. `BoundaryError` when the authority cannot be read.
    package init(
        socket: String, base: String, authority: String? = nil, prod: ProdAddresses = .lab,
        wall: Wall = .whole
    ) throws {
        guard base.hasPrefix("http://") || base.hasPrefix("https://"), !base.contains("@") else {
            throw HTTPError(
                kind: .malformed, request: "a client", socket: socket,
                detail: "its base is not a plain http or https URL", seconds: 0)
        }
        if let address = prod.address(in: base[...]) {
            throw HTTPError(
                kind: .walled, request: base, socket: socket, detail: "it names prod's \(address)",
                seconds: 0, rule: .addresses)
        }
        guard !socket.isEmpty else {
            throw HTTPError(
                kind: .malformed, request: base, socket: socket, detail: "no socket is named", seconds: 0)
        }
        self.socket = socket
        self.base = base
        worker = WorkerThread(name: "http \(base)")
        let trusted = try authority.map { Array(try SharedPath($0).data()) }
        transfer = CurlTransfer(socket: socket, authority: trusted, wall: wall)
        self.prod = prod
        self.wall = wall
    }

    /// Sends one request and gives its answer, whatever its status.
    ///
    /// - Parameters:
    ///   - path: What follows the base, with its slash and query.
    ///   - headers: Header fields; they may hold tokens and appear in no error.
    ///   - deadline: For the whole exchange, waiting for earlier requests of this client included.
    /// - Throws: `HTTPError`, or `CancellationError` (within a second of the cancellation).
    package func send(
        _ method: String = "GET", _ path: String, headers: [String: String] = [:], body: [UInt8]? = nil,
        deadline: Duration = .seconds(10)
    ) async throws -> HTTPResponse {
        guard path.hasPrefix("/") else {
            // Without the slash, the path would become part of the host's name.
            throw HTTPError(
                kind: .malformed, request: method + " " + base, socket: socket,
                detail: "its path does not begin with a slash", seconds: 0)
        }
        let cancelled = CancelFlag()
        let request = CurlTransfer.Request(
            method: method, url: base + path, headers: headers, body: body,
            due: ContinuousClock.now + deadline, cancelled: cancelled)
        let transfer = transfer
        let result = await withTaskCancellationHandler {
            await worker.run { transfer.perform(request) }
        } onCancel: {
            cancelled.set()
        }
        try Task.checkCancellation()
        let response = try result.get()
        if wall.has(.redirects), let location = response.headers["location"],
            let address = prod.address(in: location[...])
        {
            throw HTTPError(
                kind: .walled, request: request.title, socket: socket,
                detail: "a redirect to prod's \(address) is not followed", seconds: response.seconds,
                rule: .redirects)
        }
        return response
    }

    /// Requests a URL without any socket, for the proof and the hostile suite, which check that it is refused.
    package static func withoutSocket(
        _ url: String, wall: Wall = .whole
    ) async -> Result<HTTPResponse, HTTPError> {
        let request = CurlTransfer.Request(
            method: "GET", url: url, headers: [:], body: nil, due: ContinuousClock.now + .seconds(20),
            cancelled: CancelFlag())
        return await WorkerThread(name: "wall").run {
            CurlTransfer(socket: nil, authority: nil, wall: wall).perform(request)
        }
    }
}

/// Tells a running transfer that its caller no longer waits for it.
final class CancelFlag: Sendable {
    private let flag = Atomic(false)

    var isSet: Bool { flag.load(ordering: .relaxed) }

    func set() { flag.store(true, ordering: .relaxed) }
}
