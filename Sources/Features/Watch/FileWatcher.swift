import Foundation

/// Finds saved files by polling their attributes, which works alike for every editor and file system.
struct FileWatcher {
    /// Files that were written, added or removed together.
    struct Save {
        var files: Set<String>
        /// When the last of them was noticed.
        var time: ContinuousClock.Instant
    }

    /// The attributes that a save changes; the inode shows a rename that keeps the time, and the mode shows `chmod +x`.
    private struct Stamp: Equatable {
        let inode: ino_t
        let mode: mode_t
        let size: off_t
        let modified: [Int]

        init?(_ path: String) {
            var status = stat()
            guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFDIR else { return nil }
            #if canImport(Glibc)
                let time = status.st_mtim
            #else
                let time = status.st_mtimespec
            #endif
            inode = status.st_ino
            mode = status.st_mode
            size = status.st_size
            modified = [time.tv_sec, time.tv_nsec]
        }
    }

    /// The pause between two polls.
    static let interval = Duration.milliseconds(100)
    /// Listing may run git, so new files are looked for only at every tenth poll, and whenever a known one changes.
    private static let pollsPerListing = 10

    private let locate: (String) -> String
    private let list: () throws -> [String]
    /// The files as the last save left them, and as the last poll found them.
    private var reported: [String: Stamp] = [:]
    private var seen: [String: Stamp] = [:]
    private var changed = ContinuousClock.now
    private var polls = 0

    /// Begins with the files as they are now; `list` gives their paths, relative to the folder or absolute.
    init(folder: String, list: @escaping () throws -> [String]) throws {
        try self.init(locate: { "\(folder)/\($0)" }, list: list)
    }

    /// Watches files in several folders; `locate` turns a relative path into the host's path.
    init(locate: @escaping (String) -> String, list: @escaping () throws -> [String]) throws {
        self.locate = locate
        self.list = list
        seen = stamps(of: try list())
        reported = seen
    }

    /// The files that are watched now.
    var files: [String] { Array(seen.keys) }

    /// A watched file's path on this host.
    func path(of file: String) -> String { file.hasPrefix("/") ? file : locate(file) }

    /// What was saved since the last time; nil if nothing was, or if files are still changing.
    ///
    /// A save counts once two polls in a row find the same. So files that are saved together come together, and a file
    /// that an editor moves away and writes again is never taken for deleted.
    mutating func poll() -> Save? {
        polls += 1
        var now = stamps(of: files)
        // A listing may fail, for example while git rewrites its index; a later poll lists the files again.
        if now != reported || polls.isMultiple(of: Self.pollsPerListing), let listed = try? list() {
            now = stamps(of: listed)
        }
        guard now == seen else {
            seen = now
            changed = .now
            return nil
        }
        let saved = Set(now.keys).union(reported.keys).filter { now[$0] != reported[$0] }
        reported = now
        return saved.isEmpty ? nil : Save(files: saved, time: changed)
    }

    private func stamps(of files: [String]) -> [String: Stamp] {
        files.reduce(into: [:]) { stamps, file in
            if !Self.isLitter(file) { stamps[file] = Stamp(path(of: file)) }
        }
    }

    /// Whether it is a swap, lock, backup or cache file that an editor or a tool leaves beside the real ones.
    static func isLitter(_ file: String) -> Bool {
        let parts = file.split(separator: "/")
        guard let name = parts.last else { return true }
        let isVimSwap = name.hasPrefix(".") && name.dropLast().hasSuffix(".sw")
        let endings = ["~", ".kate-swp", ".crswap", "___jb_tmp___", "___jb_old___"]
        return isVimSwap || endings.contains(where: name.hasSuffix)
            || ["#", ".#", ".goutputstream-"].contains(where: name.hasPrefix)
            // Vim creates a file named 4913 to test whether it can write to a folder.
            || ["4913", ".DS_Store"].contains(name)
            || parts.contains { [".git", ".idea", ".vscode", "__pycache__"].contains($0) }
    }
}
