import Boundary
import Foundation

/// Whether there is anything at a path, such as a file, a folder or a socket; links are followed.
package func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

/// Reads a value from a JSON file; nil if there is no such file, or it holds something else.
package func saved<Value: Decodable>(_ type: Value.Type, at path: String) -> Value? {
    FileManager.default.contents(atPath: path).flatMap { try? JSONDecoder().decode(type, from: $0) }
}

/// Writes a JSON file for ``saved(_:at:)``, without following links.
///
/// A sandbox that was frozen into this folder could write to it, and may have left a link there.
package func save(_ value: some Encodable, at path: String) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    try SharedPath(path).replace(with: encoder.encode(value))
}

/// The path with all links resolved.
func withoutLinks(_ path: String) throws -> String {
    guard let real = realpath(path, nil) else { throw MachineError.system("cannot inspect \(path)") }
    defer { free(real) }
    return String(cString: real)
}
