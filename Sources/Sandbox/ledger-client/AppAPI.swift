import Foundation

/// The canary app's API, through which two stores are reached: its rows and the volume.
struct AppAPI {
    let http: HTTPConnection
    let base: String
    let token: String

    /// Sends a write and judges its answer.
    ///
    /// Only 201 acknowledges it. A 4xx refuses it, except for 408, a timeout, and 409: something of that name exists,
    /// and it may be this write. After a 5xx the outcome is unknown, because the error may have come after the COMMIT
    /// or the rename.
    func write(_ method: String, _ path: String, type: String, _ body: Data, _ timeout: Int) -> Answer {
        do {
            let response = try http.send(
                method, base + path, headers: [authorization, "Content-Type: \(type)"], body: body,
                by: Deadline(milliseconds: timeout))
            if response.status == 201 { return .acknowledged }
            let final = (400..<500).contains(response.status) && ![408, 409].contains(response.status)
            let words = "\(base) answered \(response.words)"
            return final ? .refused(words) : .unknown(words)
        } catch {
            return error.mayHaveArrived ? .unknown("\(error)") : .refused("\(error)")
        }
    }

    /// Sends a GET request and decodes the JSON array in the answer.
    func list<Entry: Decodable>(_ path: String, by deadline: Deadline) throws -> [Entry] {
        let response = try http.send("GET", base + path, headers: [authorization], by: deadline)
        guard response.status == 200 else {
            throw StoreError("GET \(base + path) answered \(response.words)")
        }
        do {
            return try JSONDecoder().decode([Entry].self, from: response.body)
        } catch { throw StoreError("GET \(base + path) returned an unexpected answer: \(response.words)") }
    }

    private var authorization: String { "Authorization: Bearer \(token)" }
}
