import Basics
import Provisioning
import StrictYAML

/// `http`: a URL answers with one of some statuses.
struct HTTPProbe: MachineProbe, Component {
    static let keys = ["url", "method", "status", "tokenFile", "on"]

    private let url: String
    private let method: String
    private let statuses: [Int]
    private let tokenFile: String?
    /// The machine that sends the request; nil for the operator's side.
    private let client: String?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        url = try keys.require("url").string()
        method = try keys["method"]?.choice("method", among: ["GET", "POST", "PUT", "DELETE"]) ?? "GET"
        statuses = try keys["status"]?.oneOrMany().map { try $0.int(in: 100...599) } ?? Array(200...299)
        tokenFile = try keys["tokenFile"]?.string()
        client = try keys["on"].map(components.machine)
    }

    var summary: String { "\(method) \(url)" }

    func needs(_ machine: String) -> Bool {
        machine == client || url.firstMatch(of: /:\/\/([^:\/]+)/)?.1 == machine[...]
    }

    func check(in testbed: Testbed) async throws -> String {
        let (status, body, target) = try await testbed.request(method, url, tokenFile: tokenFile, on: client)
        let text = body.split(whereSeparator: \.isWhitespace).joined(separator: " ").cleanPrefix(160)
        // The parameters of a redirect may have a token.
        let words = target.isEmpty ? text : "with a redirect to \(target.prefix { $0 != "?" })"
        let seen = "\(url) answers \(status)\(words.isEmpty ? "" : " \(words)")"
        guard statuses.contains(status) else { throw NotYet(seen) }
        return seen
    }
}

extension Testbed {
    /// Sends a request from the operator's side or from a machine; the token never appears on a command line.
    func request(_ method: String, _ url: String, tokenFile: String? = nil, on machine: String? = nil)
        async throws -> (status: Int, body: String, redirect: String)
    {
        let curl = [
            "curl", "--silent", "--show-error", "--max-time", "\(5 * slowdown)", "--request", method,
            "--write-out", "\\n%{http_code}%{redirect_url}", "--url", url,
        ]
        let withToken = #"token=$(<"$0") && exec "$@" --header @- <<<"Authorization: Bearer $token""#
        let answer = try await run(
            tokenFile.map { ["bash", "-c", withToken, $0] + curl } ?? curl, on: machine)
        guard answer.exit == 0 else {
            var error = NotYet(LastError.of(answer.stderr) ?? "curl exited with \(answer.exit)")
            error.isTimeout = answer.exit == 28
            throw error
        }
        // In a `String`, a body's last carriage return would be one character with the line break after it.
        let bytes = answer.stdout.utf8
        let end = bytes.lastIndex(of: UInt8(ascii: "\n")) ?? bytes.startIndex
        let lastLine = String(decoding: bytes[end...].dropFirst(), as: UTF8.self)
        let body = String(decoding: bytes[..<end], as: UTF8.self)
        return (Int(lastLine.prefix(3)) ?? 0, body, String(lastLine.dropFirst(3)))
    }
}
