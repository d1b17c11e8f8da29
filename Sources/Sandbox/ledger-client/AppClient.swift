import Foundation

/// Rows of the shortener's database through the app: one link for each write.
final class AppClient: StoreClient {
    let namePrefix = "ledger-"
    private let api: AppAPI

    init(_ http: HTTPConnection, base: String, token: String) {
        api = AppAPI(http: http, base: base, token: token)
    }

    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        guard let body = try? JSONEncoder().encode(["slug": "ledger-\(number)", "target": content]) else {
            return .refused("the write cannot be encoded as JSON")
        }
        return api.write("POST", "/links", type: "application/json", body, timeout)
    }

    func readAll(by deadline: Deadline) throws -> [Found] {
        struct Link: Decodable {
            let slug: String
            let target: String
        }
        let links: [Link] = try api.list("/links?prefix=ledger-", by: deadline)
        return links.map { Found(name: $0.slug, content: $0.target) }
    }
}
