package import Foundation

/// A program that is started without Swift concurrency: the calling thread waits for it, or it is detached.
///
/// swift-subprocess has no synchronous call, and Foundation's `Process` opens IP sockets, which fails the socket trace. Exit
/// statuses are as in a shell: 128 plus the signal's number for a program that was killed.
package struct BlockingCommand {
    /// A system call has failed.
    private struct Failure: Error, CustomStringConvertible {
        var code = errno
        var description: String { String(cString: strerror(code)) }
    }

    /// The program's path, and its arguments.
    private let words: [String]
    private let environment: [String: String]

    package init(words: [String], environment: [String: String]) {
        self.words = words
        self.environment = environment
    }

    /// Runs the program in its own process group, so that Ctrl-C does not reach it, and returns status and output.
    ///
    /// - Parameter consume: Gets the output in pieces, which is then not kept. If it returns false, the pipe is closed.
    func capture(input: String?, consume: ((UnsafeRawBufferPointer) -> Bool)? = nil) throws
        -> (status: Int32, output: Data, errors: Data)
    {
        var readers = [Int32]()
        var given = [try Self.descriptor(reading: input)]
        defer { for descriptor in readers + given { close(descriptor) } }
        for _ in 0..<2 {
            var ends: [Int32] = [-1, -1]
            guard pipe(&ends) == 0 else { throw Failure() }
            for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
            readers.append(ends[0])
            given.append(ends[1])
        }
        let child = try spawn(streams: given, flags: POSIX_SPAWN_SETPGROUP)
        while let descriptor = given.popLast() { close(descriptor) }
        let printed = try Self.drain(readers, consume: consume)
        while let descriptor = readers.popLast() { close(descriptor) }
        return (try Self.status(of: child), printed[0], printed[1])
    }

    /// Runs the program on this process's input and terminal, and returns its status; all output goes to standard error.
    func runOnTerminal() throws -> Int32 {
        WaitingNotice.shared.stop()
        return try Self.status(of: spawn(streams: [STDIN_FILENO, STDERR_FILENO, STDERR_FILENO], flags: 0))
    }

    /// Starts the program without input in its own session, and returns at once; it outlives this process.
    package func detach(output: Int32, errors: Int32) throws -> pid_t {
        #if canImport(Darwin)
            let newSession = POSIX_SPAWN_SETSID
        #else
            let newSession: Int32 = 0x80  // POSIX_SPAWN_SETSID, which glibc shows to GNU sources only
        #endif
        let input = try Self.descriptor(reading: nil)
        defer { close(input) }
        return try spawn(streams: [input, output, errors], flags: newSession)
    }

    /// Starts the program with three standard streams and no other descriptor, and with no signal blocked or ignored.
    private func spawn(streams: [Int32], flags: Int32) throws -> pid_t {
        #if canImport(Darwin)
            var actions: posix_spawn_file_actions_t?
            var attributes: posix_spawnattr_t?
            let flags = flags | POSIX_SPAWN_CLOEXEC_DEFAULT
        #else
            var actions = posix_spawn_file_actions_t()
            var attributes = posix_spawnattr_t()
        #endif
        posix_spawn_file_actions_init(&actions)
        posix_spawnattr_init(&attributes)
        defer {
            posix_spawn_file_actions_destroy(&actions)
            posix_spawnattr_destroy(&attributes)
        }
        for (number, stream) in streams.enumerated() {
            posix_spawn_file_actions_adddup2(&actions, stream, Int32(number))
        }
        #if !canImport(Darwin)
            let open = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd")) ?? []
            for descriptor in open.compactMap({ Int32($0) }) where descriptor >= streams.count {
                posix_spawn_file_actions_addclose(&actions, descriptor)
            }
        #endif
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        posix_spawnattr_setflags(&attributes, Int16(flags | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
        let arguments = words.map { strdup($0) } + [nil]
        let variables = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in arguments + variables { free(text) } }
        var child: pid_t = 0
        let code = posix_spawn(&child, words[0], &actions, &attributes, arguments, variables)
        guard code == 0 else { throw Failure(code: code) }
        return child
    }

    /// Opens a file with the input text; a pipe would block if the program printed before it had read everything.
    private static func descriptor(reading text: String?) throws -> Int32 {
        guard let text else { return try descriptor(opening: "/dev/null") }
        let folder = try TemporaryFolder()
        defer { folder.remove() }
        try Data(text.utf8).write(to: folder.url.appending(path: "input"))
        return try descriptor(opening: "\(folder.path)/input")
    }

    private static func descriptor(opening path: String) throws -> Int32 {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw Failure() }
        return descriptor
    }

    /// Reads several pipes to their ends at once, since the program blocks as soon as one of them is full.
    private static func drain(_ readers: [Int32], consume: ((UnsafeRawBufferPointer) -> Bool)?) throws
        -> [Data]
    {
        var pipes = readers.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
        var printed = readers.map { _ in Data() }
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while pipes.contains(where: { $0.fd >= 0 }) {
            _ = try retrying { poll(&pipes, nfds_t(readers.count), -1) }
            for index in pipes.indices where pipes[index].revents != 0 {
                let count = try retrying { read(readers[index], &buffer, buffer.count) }
                if index == 0, let consume {
                    let wantsMore = buffer.withUnsafeBytes { consume(.init(rebasing: $0[..<count])) }
                    guard wantsMore else { return printed }
                } else {
                    printed[index].append(buffer, count: count)
                }
                if count == 0 { pipes[index].fd = -1 }
            }
        }
        return printed
    }

    private static func status(of child: pid_t) throws -> Int32 {
        var status: Int32 = 0
        _ = try retrying { waitpid(child, &status, 0) }
        return status & 0x7f == 0 ? (status >> 8) & 0xff : 128 + (status & 0x7f)
    }

    /// Makes a system call again as long as a signal interrupts it.
    private static func retrying<Number: SignedInteger>(_ call: () -> Number) throws -> Number {
        while true {
            let result = call()
            if result >= 0 { return result }
            guard errno == EINTR else { throw Failure() }
        }
    }
}
