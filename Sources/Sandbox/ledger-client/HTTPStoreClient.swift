import Foundation

/// A collection behind an HTTP API, such as uploads: one named entry for each write.
final class HTTPStoreClient: StoreClient {
    let namePrefix = "ledger-"
    private let api: AppAPI

    init(_ http: HTTPConnection, base: String, token: String) {
        api = AppAPI(http: http, base: base, token: token)
    }

    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        api.write(
            "PUT", "/ledger-\(number)", type: "application/octet-stream", Data(content.utf8),
            timeout)
    }

    /// Reads page by page; each page gets the full time limit, since a long recovery leaves a thousand files.
    func readAll(by deadline: Deadline) throws -> [Found] {
        let timeout = deadline.left
        struct Upload: Decodable {
            let name: String
            let content: String
        }
        var found: [Found] = []
        while true {
            let after = found.last?.name ?? ""
            let own = Deadline(milliseconds: timeout)
            let page: [Upload] = try own.retrying {
                try api.list("?prefix=ledger-&after=\(after)", by: own)
            }
            // The last page is empty, or has no new names.
            guard let last = page.last, last.name > after else { return found }
            found += page.map { Found(name: $0.name, content: $0.content) }
        }
    }
}
