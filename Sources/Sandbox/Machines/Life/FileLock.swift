import Foundation
import Synchronization

/// A lock on a file that the kernel releases when its holder dies (`flock`).
///
/// It belongs to the open file, so two locks in one process exclude each other too. Programs that this process starts
/// do not inherit it, since the descriptor is closed at exec.
final class FileLock: Sendable {
    enum Mode: Sendable {
        case shared
        case exclusive

        fileprivate var operation: Int32 { self == .shared ? LOCK_SH : LOCK_EX }
    }

    let path: String
    private let descriptor: Mutex<Int32>

    private init(path: String, descriptor: Int32) {
        self.path = path
        self.descriptor = Mutex(descriptor)
    }

    deinit { release() }

    /// Takes the lock if it is free now, making the file if there is none; nil if others hold it.
    static func attempt(_ path: String, _ mode: Mode) throws -> FileLock? {
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
        guard descriptor >= 0 else { throw MachineError.system("cannot open the lock file \(path)") }
        guard flock(descriptor, mode.operation | LOCK_NB) == 0 else {
            let reason = errno
            close(descriptor)
            guard reason == EWOULDBLOCK || reason == EINTR else {
                throw MachineError.system("cannot lock \(path)", reason)
            }
            return nil
        }
        // The last holder may have removed the file after it was opened here. Then this lock would protect nothing.
        var locked = stat()
        var named = stat()
        guard fstat(descriptor, &locked) == 0, stat(path, &named) == 0, locked.st_ino == named.st_ino else {
            close(descriptor)
            return nil
        }
        return FileLock(path: path, descriptor: descriptor)
    }

    /// Replaces the file's contents, which other processes can read without the lock.
    func write(_ data: Data) throws {
        try descriptor.withLock { descriptor in
            let written = data.withUnsafeBytes { pwrite(descriptor, $0.baseAddress, $0.count, 0) }
            guard written == data.count, ftruncate(descriptor, off_t(data.count)) == 0 else {
                throw MachineError.system("cannot write \(path)")
            }
        }
    }

    /// Whether this object still holds the lock.
    var isHeld: Bool { descriptor.withLock { $0 >= 0 } }

    /// Marks the file as used now.
    func touch() { utimes(path, nil) }

    /// Marks the file as used at a time, in seconds since 1970.
    func touch(at second: Int) {
        let then = timeval(tv_sec: second, tv_usec: 0)
        utimes(path, [then, then])
    }

    /// Removes the file and gives the lock back; without the lock it does nothing.
    func remove() {
        descriptor.withLock { descriptor in
            if descriptor >= 0 { unlink(path) }
        }
        release()
    }

    /// Gives the lock back; the second time does nothing.
    ///
    /// It unlocks before it closes. A child process that is just being started shares the open file until its exec, so
    /// closing alone would leave the lock held until then (flock(2)).
    func release() {
        descriptor.withLock { descriptor in
            guard descriptor >= 0 else { return }
            flock(descriptor, LOCK_UN)
            close(descriptor)
            descriptor = -1
        }
    }
}
