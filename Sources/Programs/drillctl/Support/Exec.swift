import Boundary
import Foundation

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Replaces this process with another program, which then has the terminal to itself.
enum Exec {
    /// Replaces this process with `command`, which gets a clean environment and only the descriptors 0 to 2.
    ///
    /// - Throws: ``DrillError`` if the program cannot be started; otherwise this call does not return.
    static func become(_ command: [String]) throws -> Never {
        closeDescriptorsAtExec()
        let environment = CleanEnvironment.values().map { "\($0.key)=\($0.value)" }
        withArgumentVector(command) { arguments in
            withArgumentVector(environment) { variables in
                _ = execve(command[0], arguments, variables)
            }
        }
        throw DrillError(
            "\(command[0]) could not be started", lastSeen: String(cString: strerror(errno)),
            next: "run `drillctl doctor`")
    }

    /// Marks every descriptor above 2 close-on-exec, so that no other program inherits it.
    private static func closeDescriptorsAtExec() {
        let open = (try? FileManager.default.contentsOfDirectory(atPath: "/dev/fd")) ?? []
        for descriptor in open.compactMap({ Int32($0) }) where descriptor > 2 {
            _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
        }
    }
}

/// Calls `body` with the words as a C argument vector, which ends in a null pointer.
func withArgumentVector<Result>(
    _ words: [String], _ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> Result
) -> Result {
    var vector: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) }
    defer { for word in vector { free(word) } }
    vector.append(nil)
    return vector.withUnsafeMutableBufferPointer { buffer in
        // The array holds at least the terminating null pointer.
        guard let start = buffer.baseAddress else { preconditionFailure("an argument vector is never empty") }
        return body(start)
    }
}
