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

    /// Why a program misses a file, or may miss it.
    struct Miss {
        /// Words that can end a sentence.
        var remark: String
        /// Why the lab cannot tell; nil if the program does miss the file.
        var doubt: String?
    }

    private let view: ContainerView
    private let named: Set<String>
    private let newlyNamed: Set<String>
    /// Those of them that only a setting with a new name has.
    ///
    /// That name may be misspelt.
    private let ofNewSettings: Set<String>
    /// The paths that it no longer names, if it now names one that has none of its files.
    private var replaced: Set<String> = []
    private let hasNewImage: Bool
    /// The new folders in which the program has one of its old files open.
    private let foldersInUse: Set<String>

    init(of moves: [Move], from old: ContainerView, to new: ContainerView, hasNewImage: Bool) {
        view = new
        named = new.allNamed
        newlyNamed = named.subtracting(old.allNamed)
        let oldSettings = (new.settings ?? [:]).filter { old.settings?[$0.key] != nil }
        ofNewSettings = newlyNamed.subtracting(new.named).subtracting(oldSettings.values.joined())
        self.hasNewImage = hasNewImage
        foldersInUse = Set(moves.filter { $0.old != $0.new && new.hasOpen($0.new) }.map(\.newFolder))
        // A new image names new paths of its own.
        let namesOtherPlace = newlyNamed.contains { path in !moves.contains { $0.new.isAt(path) } }
        if namesOtherPlace, !hasNewImage { replaced = old.allNamed.subtracting(named) }
    }

    /// Whether a setting that named a file or its folder now names another place, although the file has stayed.
    ///
    /// - Parameter point: The point of the file's mount.
    func hasLeft(_ file: String, in point: String) -> Bool {
        replaced.contains { $0.isAt(point) && file.isAt($0) && !view.hasOpen($0) }
            && !named.contains(where: file.isAt)
    }

    /// Returns nil if the program has followed the move.
    func miss(of move: Move) -> Miss? {
        if view.hasOpen(move.new) { return nil }
        if view.written.contains(where: move.old.isAt) {
            return Miss(remark: "the program still writes to the old path")
        }
        let aroundFile = newlyNamed.filter(move.new.isAt)
        if !aroundFile.isSubset(of: ofNewSettings) { return nil }
        let namesOldPath = named.contains { path in
            path.isAt(move.oldFolder) && move.old.isAt(path) && !move.new.isAt(path)
        }
        if namesOldPath, aroundFile.isEmpty { return Miss(remark: "a setting still names the old path") }
        let inNewFolder = newlyNamed.filter { $0.isAt(move.newFolder) }
        if foldersInUse.contains(move.newFolder) || !inNewFolder.isSubset(of: ofNewSettings) { return nil }
        if !aroundFile.isEmpty || !inNewFolder.isEmpty {
            return Miss(
                remark: "only a new setting names that path",
                doubt: "so it is not known whether the program reads it")
        }
        // A new release may have another default. That does not explain a `subPath` that was added or dropped.
        let isNested = move.oldFolder.isAt(move.newFolder) || move.newFolder.isAt(move.oldFolder)
        return Miss(
            remark: "no setting names the new path",
            doubt: hasNewImage && !isNested ? "so it is not known whether the new image looks there" : nil)
    }
}

extension ContainerView {
    fileprivate func hasOpen(_ path: String) -> Bool { open.contains { $0.isAt(path) } }
}
