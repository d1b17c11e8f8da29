import Foundation

/// A collection behind an HTTP API, such as uploads: one named entry for each write.
final class HTTPStoreClient: StoreClient {
    let namePrefix = "ledger-"
    private let http: HTTPConnection
    private let base: String
    private let authorization: String

    init(_ http: HTTPConnection, base: String, token: String) {
        self.http = http
        self.base = base
        authorization = "Authorization: Bearer \(token)"
    }

    /// Only 201 acknowledges a write.
    ///
    /// A 4xx refuses it, except for 408, a timeout, and 409: something of that name exists, and it may be this write.
    /// After a 5xx the outcome is unknown, because the error may have come after the COMMIT or the rename.
    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        do {
            let response = try http.send(
                "PUT", "\(base)/\(namePrefix)\(number)",
                headers: [authorization, "Content-Type: application/octet-stream"], body: Data(content.utf8),
                by: Deadline(milliseconds: timeout))
            if response.status == 201 { return .acknowledged }
            let final = (400..<500).contains(response.status) && ![408, 409].contains(response.status)
            let words = "\(base) answered \(response.words)"
            return final ? .refused(words) : .unknown(words)
        } catch {
            return error.mayHaveArrived ? .unknown("\(error)") : .refused("\(error)")
        }
    }

    /// Reads page by page; each page gets the full time limit, since a long recovery leaves a thousand files.
    func readAll(by deadline: Deadline) throws -> [Found] {
        let timeout = deadline.left
        var found: [Found] = []
        while true {
            let after = found.last?.name ?? ""
            let own = Deadline(milliseconds: timeout)
            let page = try own.retrying { try entries(after: after, by: own) }
            // The last page is empty, or has no new names.
            guard let last = page.last, last.name > after else { return found }
            found += page.map { Found(name: $0.name, content: $0.content) }
        }
    }

    private struct Entry: Decodable {
        let name: String
        let content: String
    }

    private func entries(after name: String, by deadline: Deadline) throws -> [Entry] {
        let url = "\(base)?prefix=\(namePrefix)&after=\(name)"
        let response = try http.send("GET", url, headers: [authorization], by: deadline)
        guard response.status == 200 else { throw StoreError("GET \(url) answered \(response.words)") }
        do {
            return try JSONDecoder().decode([Entry].self, from: response.body)
        } catch { throw StoreError("GET \(url) returned an unexpected answer: \(response.words)") }
    }
}
