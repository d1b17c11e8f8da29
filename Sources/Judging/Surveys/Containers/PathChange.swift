/// Decides whether a program still finds its files after their paths in its container, or its settings, have changed.
struct PathChange {
    /// The old and the new path of one file inside the container.
    struct Move {
        let old: String
        let new: String
        /// What differs of the two, such as `/data` and `/store` for `/data/a/1.png` and `/store/a/1.png`.
        let oldFolder: String
        let newFolder: String

        init(from old: String, to new: String) {
            self.old = old
            self.new = new
            var oldNames = old.split(separator: "/")
            var newNames = new.split(separator: "/")
            while oldNames.count > 1, newNames.count > 1, oldNames.last == newNames.last {
                oldNames.removeLast()
                newNames.removeLast()
            }
            oldFolder = "/" + oldNames.joined(separator: "/")
            newFolder = "/" + newNames.joined(separator: "/")
        }
    }

    private let view: ContainerView
    private let newlyNamed: Set<String>
    /// The paths that it no longer names, if it now names one that has none of its files.
    private var replaced: Set<String> = []
    private let hasNewImage: Bool
    /// The new folders in which the program has one of its old files open.
    private let foldersInUse: Set<String>

    init(of moves: [Move], from old: ContainerView, to new: ContainerView, hasNewImage: Bool) {
        view = new
        newlyNamed = new.named.subtracting(old.named)
        self.hasNewImage = hasNewImage
        foldersInUse = Set(moves.filter { $0.old != $0.new && new.hasOpen($0.new) }.map(\.newFolder))
        // A new image names new paths of its own.
        let namesOtherPlace = newlyNamed.contains { path in !moves.contains { $0.new.isAt(path) } }
        if namesOtherPlace, !hasNewImage { replaced = old.named.subtracting(new.named) }
    }

    /// Whether a setting that named a file or its folder now names another place, although the file has stayed.
    ///
    /// - Parameter point: The point of the file's mount.
    func hasLeft(_ file: String, in point: String) -> Bool {
        replaced.contains { $0.isAt(point) && file.isAt($0) && !view.hasOpen($0) }
            && !view.named.contains(where: file.isAt)
    }

    /// Why the program misses a file, in words for the user; nil if it has followed the move.
    func reasonForMissing(_ move: Move) -> String? {
        if view.hasOpen(move.new) { return nil }
        if view.written.contains(where: move.old.isAt) { return "the program still writes to the old path" }
        if newlyNamed.contains(where: move.new.isAt) { return nil }
        let namesOldPath = view.named.contains { path in
            path.isAt(move.oldFolder) && move.old.isAt(path) && !move.new.isAt(path)
        }
        if namesOldPath { return "a setting still names the old path" }
        if foldersInUse.contains(move.newFolder) || newlyNamed.contains(where: { $0.isAt(move.newFolder) }) {
            return nil
        }
        // A new release may have another default. That does not explain a `subPath` that was added or dropped.
        let isNested = move.oldFolder.isAt(move.newFolder) || move.newFolder.isAt(move.oldFolder)
        return hasNewImage && !isNested ? nil : "no setting names the new path"
    }
}

extension ContainerView {
    fileprivate func hasOpen(_ path: String) -> Bool { open.contains { $0.isAt(path) } }
}
