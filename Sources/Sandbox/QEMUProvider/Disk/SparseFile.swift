import Boundary
import Foundation
import Machines

#if os(Linux)
    // SEEK_DATA and SEEK_HOLE of lseek(2): Glibc defines them only for C with _GNU_SOURCE, so Swift does not see them.
    private let seekData: Int32 = 3
    private let seekHole: Int32 = 4
#else
    private let seekData = SEEK_DATA
    private let seekHole = SEEK_HOLE
#endif

/// Shortens a qcow2 file to the end of its last cluster with data; the disk in it reads as before.
func dropTrailingHole(_ path: SharedPath) throws {
    let cluster: off_t = 64 << 10
    let file = try path.handle(.readWrite)
    defer { try? file.close() }
    let descriptor = file.fileDescriptor
    var end: off_t = 0
    var data = lseek(descriptor, 0, seekData)
    while data >= 0 {
        end = lseek(descriptor, data, seekHole)
        guard end >= 0 else { throw MachineError.system("cannot find the holes of \(path)") }
        data = lseek(descriptor, end, seekData)
    }
    // ENXIO means that there is no more data. After any other error, the file stays as it is.
    guard errno == ENXIO else { return }
    let length = lseek(descriptor, 0, SEEK_END)
    guard ftruncate(descriptor, min(length, (end + cluster - 1) / cluster * cluster)) == 0 else {
        throw MachineError.system("cannot shorten \(path)")
    }
}
