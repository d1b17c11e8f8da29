import Foundation

extension WorkingTree {
    /// Where a path below a folder leads once its links are followed; nil if it leaves the folder on its way, or loops.
    ///
    /// An absolute link counts as leaving, since it would leave any other clone.
    package static func resolve(_ path: String, in folder: String) -> String? {
        var done = [Substring]()
        var left = Array(path.split(separator: "/").reversed())
        var links = 0
        while let part = left.popLast() {
            let place = "\(folder)/\((done + [part]).joined(separator: "/"))"
            if part == ".." {
                guard done.popLast() != nil else { return nil }
            } else if let target = try? FileManager.default.destinationOfSymbolicLink(atPath: place) {
                links += 1
                guard !target.hasPrefix("/"), links <= 40 else { return nil }
                left += target.split(separator: "/").reversed()
            } else if part != "." {
                done.append(part)
            }
        }
        return done.joined(separator: "/")
    }

    /// Whether a path leads out of the tree through a link.
    ///
    /// No sandbox gets such a link.
    package func leadsOutside(_ path: String) -> Bool { Self.resolve(path, in: folder) == nil }

    /// The files that can be read at or below a path, also through links that stay inside, each by its own path.
    package func paths(following path: String) -> [String] {
        var seen: Set<String> = []
        func files(at place: String) -> [String] {
            guard let real = Self.resolve(place, in: folder), seen.insert(real).inserted else { return [] }
            return (real.isEmpty ? paths : paths(at: real)).flatMap { isLink($0) ? files(at: $0) : [$0] }
        }
        return files(at: path)
    }
}
