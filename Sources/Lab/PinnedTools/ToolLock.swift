import DrillManifest
import Foundation

/// `tools.lock`: the exact build and digest of each tool, by platform.
package struct ToolLock {
    struct Pin: Codable, Equatable {
        let build: String
        let sha256: String
    }

    package static let fileName = "tools.lock"

    private let path: String
    /// By platform, such as `linux-64`, and then by `NAME=VERSION`.
    private(set) var pins: [String: [String: Pin]] = [:]

    /// Reads the lock in a profile's folder; without one nothing is pinned yet.
    init(in folder: String) throws {
        path = "\(folder)/\(Self.fileName)"
        guard let data = FileManager.default.contents(atPath: path) else { return }
        guard let pins = try? JSONDecoder().decode([String: [String: Pin]].self, from: data) else {
            throw DrillError(
                "\(path) is not a lock file", next: "restore it from git, or remove it to pin again")
        }
        self.pins = pins
    }

    /// Pins what was downloaded for the first time, and refuses a download that differs from its pin.
    ///
    /// - Parameter others: The tools whose pins stay, although they were not downloaded now.
    /// - Returns: Whether the file was written.
    @discardableResult
    mutating func admit(_ downloaded: [String: Pin], keeping others: [String] = [], on platform: String)
        throws -> Bool
    {
        for (tool, pin) in downloaded {
            guard let pinned = pins[platform]?[tool], pinned != pin else { continue }
            throw DrillError(
                "\(tool) is not the package that \(path) pins",
                lastSeen: "build \(pin.build), SHA-256 \(pin.sha256)",
                next: "find out why it changed; to accept it, remove its entry from that file")
        }
        let old = pins[platform] ?? [:]
        let new = old.filter { others.contains($0.key) }.merging(downloaded) { $1 }
        guard new != old else { return false }
        pins[platform] = new
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
        try (encoder.encode(pins) + Data("\n".utf8)).write(to: URL(filePath: path), options: .atomic)
        return true
    }
}
