import Boundary
import Foundation
import Machines

/// The disk of the off-site box.
///
/// In the box, copies are written to it. Plugged into the operator's laptop, it can be read.
package struct OffsiteDisk: Sendable {
    /// The disk's folder on the host while the disk is in the box.
    let place: String
    /// The folder on the host in which disks appear that are plugged into the laptop.
    let laptop: String
    /// The same folder as the operator sees it.
    static let inside = "/media"
    /// The folder of the box itself, on the host.
    let box: String
    private let sandbox: Sandbox

    init(_ sandbox: Sandbox) {
        self.sandbox = sandbox
        box = "\(sandbox.shared)/offsite"
        place = "\(box)/disk"
        laptop = "\(sandbox.folder)/media"
    }

    /// Takes the disk out of the box and plugs it into the laptop.
    ///
    /// The box then has nothing to write to. Otherwise copies of a half-rebuilt lab would follow those that are needed.
    ///
    /// - Throws: ``DrillError`` if the box has no disk.
    package func fetch() throws { try move(from: place, to: plugged) }

    /// Puts the disk back into the box, which then goes on copying.
    ///
    /// The box also gets the host keys that the operator knows now.
    ///
    /// - Throws: ``DrillError`` if the laptop has no disk.
    package func takeBack() throws {
        try tellBox()
        try move(from: plugged, to: place)
    }

    /// Gives the box the host keys that the operator knows now, whether or not it runs in this drill.
    ///
    /// - Throws: `BoundaryError` if they cannot be read or written.
    package func tellBox() throws {
        try SharedPath(box).makeFolder()
        try KnownHosts(in: box).write(OperatorSafe(sandbox).knownHosts.lines())
    }

    private var plugged: String { "\(laptop)/offsite" }

    private func move(from: String, to: String) throws {
        guard try SharedPath(from).exists() else {
            throw DrillError("the off-site disk is not there", lastSeen: "looked in \(from)")
        }
        try SharedPath(from).move(to: SharedPath(to))
    }

    /// When the newest copy of each store was begun, as the box notes them on the disk.
    func newestCopies() -> [String: Date] {
        let notes = (try? SharedPath("\(place)/copies").text()) ?? ""
        var newest: [String: Date] = [:]
        for line in notes.split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            guard words.count == 3, let second = TimeInterval(words[2]) else { continue }
            let began = Date(timeIntervalSince1970: second)
            newest[words[0]] = max(began, newest[words[0]] ?? began)
        }
        return newest
    }
}
