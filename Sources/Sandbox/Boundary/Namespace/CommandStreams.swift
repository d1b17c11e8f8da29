import Subprocess

/// Writes `input`, then reads both streams to their end and keeps the first `limit` bytes of each.
///
/// Output beyond the limit is read and thrown away, because a program blocks when nobody reads its pipe.
func exchange(
    _ execution: Execution<CustomWriteInput, SequenceOutput, SequenceOutput>, input: [UInt8]?, limit: Int
) async throws -> (stdout: [UInt8], stderr: [UInt8]) {
    let output = execution.standardOutput
    let errors = execution.standardError
    let writer = execution.standardInputWriter
    async let stdout = capture(output, limit: limit)
    async let stderr = capture(errors, limit: limit)
    // It is no error if a program ends without reading its input.
    if let input { _ = try? await writer.write(input) }
    try? await writer.finish()
    return try await (stdout, stderr)
}

private func capture(_ stream: SubprocessOutputSequence, limit: Int) async throws -> [UInt8] {
    var kept: [UInt8] = []
    for try await buffer in stream {
        let room = limit - kept.count
        buffer.withUnsafeBytes { kept.append(contentsOf: $0.prefix(room)) }
    }
    return kept
}
