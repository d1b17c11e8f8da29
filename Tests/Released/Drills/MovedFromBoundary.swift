import Boundary

/// Uses what has moved out of Boundary through that import alone.
func useNamesOfBoundary() async throws -> String {
    do {
        return try await eventually("it works", within: .seconds(1)) { () -> String? in throw Hopeless("no") }
    } catch let error as WaitError {
        return error.waited.inWords
    }
}
