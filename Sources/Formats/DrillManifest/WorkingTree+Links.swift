import Foundation

extension WorkingTree {
    /// Resolves the symbolic links in a path below a folder; nil if the path ever leaves the folder, or loops.
    ///
    /// An absolute link counts as leaving, since in any other clone it would point outside.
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

    /// The real paths of the files at or below a path, following the links that stay inside the tree.
    package func paths(following path: String) -> [String] {
        var seen: Set<String> = []
        func files(at place: String) -> [String] {
            guard let real = Self.resolve(place, in: folder), seen.insert(real).inserted else { return [] }
            return (real.isEmpty ? paths : paths(at: real)).flatMap { isLink($0) ? files(at: $0) : [$0] }
        }
        return files(at: path)
    }
}
