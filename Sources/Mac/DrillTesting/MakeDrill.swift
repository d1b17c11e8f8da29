import Foundation

/// Runs what `make drill` runs on a Mac, shows its output, and passes Ctrl-C on to it.
enum MakeDrill {
    struct Ending {
        let hasSucceeded: Bool
        let lines: [Substring]

        /// The run's folder, which has the same path in the VM and on the Mac.
        var evidence: URL? {
            let paths = lines.compactMap { $0.wholeMatch(of: /evidence: (\/.*)/)?.1 }
            return paths.last.map { URL(filePath: String($0)) }
        }

        var lastError: String {
            let error = lines.last { $0.contains(/^\w+: error:/) }
            return error.map(String.init) ?? "`make drill` has failed in the VM; its output is above"
        }
    }

    static func run(filter: String) async throws -> Ending {
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread { continuation.resume(with: Result { try runAndWait(filter: filter) }) }
        }
    }

    private static func runAndWait(filter: String) throws -> Ending {
        var variables = ProcessInfo.processInfo.environment
        variables["FILTER"] = filter
        variables["STALE"] = nil
        let output = Pipe()
        let script = ChosenProfile.checkout.appending(path: "Sources/Mac/make.sh").path
        let child = try spawn([script, "", "drill"], variables: variables, output: output)
        let interruption = Interruption(ofGroup: child)
        try output.fileHandleForWriting.close()

        var printed = Data()
        var status: Int32 = 0
        // The connection to the VM may keep the pipe open, so it is the script's end that counts.
        var hasEnded = false
        while !hasEnded {
            hasEnded = waitpid(child, &status, WNOHANG) != 0
            while let chunk = nextChunk(of: output.fileHandleForReading) {
                try? FileHandle.standardError.write(contentsOf: chunk)
                printed += chunk
            }
        }
        if interruption.end() { _exit(130) }
        let lines = String(decoding: printed, as: UTF8.self).split(whereSeparator: \.isNewline)
        return Ending(hasSucceeded: status == 0, lines: lines)
    }

    /// Nil at the end of the output, or after half a second without any.
    private static func nextChunk(of handle: FileHandle) -> Data? {
        var request = pollfd(fd: handle.fileDescriptor, events: Int16(POLLIN), revents: 0)
        guard poll(&request, 1, 500) > 0 else { return nil }
        let chunk = handle.availableData
        return chunk.isEmpty ? nil : chunk
    }

    /// Starts a command as a shell would: in a process group of its own, and with no signal blocked or ignored.
    private static func spawn(_ command: [String], variables: [String: String], output: Pipe) throws -> pid_t
    {
        #if canImport(Darwin)
            var actions: posix_spawn_file_actions_t?
            var attributes: posix_spawnattr_t?
        #else
            var actions = posix_spawn_file_actions_t()
            var attributes = posix_spawnattr_t()
        #endif
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        posix_spawn_file_actions_addclose(&actions, output.fileHandleForReading.fileDescriptor)
        for stream in [STDOUT_FILENO, STDERR_FILENO] {
            posix_spawn_file_actions_adddup2(&actions, output.fileHandleForWriting.fileDescriptor, stream)
        }

        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        posix_spawnattr_setflags(
            &attributes, Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))

        let arguments = command.map { strdup($0) }
        let environment = variables.map { strdup("\($0.key)=\($0.value)") }
        defer { for text in arguments + environment { free(text) } }
        var child: pid_t = 0
        let error = posix_spawn(
            &child, command[0], &actions, &attributes, arguments + [nil], environment + [nil])
        guard error == 0 else {
            throw Problem("\(command[0]) cannot be started: \(String(cString: strerror(error)))")
        }
        return child
    }
}
