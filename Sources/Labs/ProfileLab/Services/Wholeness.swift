import Boundary
import Evidence

/// Everything that must be whole again, checked in parallel.
///
/// Each part is checked until its own deadline, so that the error names everything that is not whole, and not only what
/// was found first.
struct Wholeness: Sendable {
    /// What was seen of a part, and after how many seconds.
    struct Part: Equatable {
        let words: String
        let seconds: Double
    }

    /// The check of each part, by its name; it returns what it saw, in a line.
    private let parts: [String: @Sendable () async throws -> String]

    init(_ parts: [String: @Sendable () async throws -> String]) { self.parts = parts }

    /// Waits for every part, or for those with these names.
    ///
    /// - Returns: What was seen, by part.
    /// - Throws: ``Unhealthy`` with every part that did not become whole, or the first other error of a check.
    func seen(only names: Set<String>? = nil) async throws -> [String: Part] {
        var seen: [String: Part] = [:]
        var lacking: [WaitError] = []
        let began = ContinuousClock.now
        var unasked: (any Error)?
        await withTaskGroup(of: (String, Result<String, any Error>).self) { group in
            for (name, look) in parts where names?.contains(name) ?? true {
                group.addTask {
                    // Keep the call out of the tuple: with it inside, a release build of Swift 6.3 leaves `name` unset.
                    let outcome: Result<String, any Error>
                    do { outcome = .success(try await look()) } catch { outcome = .failure(error) }
                    return (name, outcome)
                }
            }
            for await (name, outcome) in group {
                switch outcome {
                case .success(let words):
                    seen[name] = Part(words: words, seconds: began.duration(to: .now).seconds)
                case .failure(let error as WaitError): lacking.append(error)
                case .failure(let error): unasked = unasked ?? error
                }
            }
        }
        try Task.checkCancellation()
        guard lacking.isEmpty else {
            throw Unhealthy(lacking.sorted { $0.what < $1.what }.map(\.description))
        }
        if let unasked { throw unasked }
        return seen
    }
}
