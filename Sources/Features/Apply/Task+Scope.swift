extension Task {
    /// The task's result; if the caller is cancelled while it waits, the task is cancelled too.
    var cancellableValue: Success {
        get async throws {
            try await withTaskCancellationHandler {
                try await result.get()
            } onCancel: {
                cancel()
            }
        }
    }

    /// Runs `body`, and then cancels this task and waits for its end, so that the task does not outlive `body`.
    func endingAfter<Value>(_ body: () async throws -> Value) async throws -> Value {
        let outcome: Result<Value, any Error>
        do { outcome = try await .success(body()) } catch { outcome = .failure(error) }
        cancel()
        _ = await result
        return try outcome.get()
    }
}
