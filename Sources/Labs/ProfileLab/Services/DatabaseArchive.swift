import Machines

/// The database's backups, as they are on the disk of the machine that keeps them.
struct DatabaseArchive {
    /// The newest base backup's name; nil if there is none.
    private(set) var newest: String?
    /// The first log segment that the newest base backup needs.
    private var begins: LogSegment?
    private var segments: Set<LogSegment> = []

    /// Reads the machine's disk.
    ///
    /// - Throws: ``DrillError`` if that fails.
    init(on machine: any Machine) async throws {
        self.init(
            try await machine.mustRun(
                ["sh", "-c", Self.script], deadline: .seconds(30), failing: "its archive cannot be read"))
    }

    /// Lists the newest base backup and the log segments of full size: a power cut may leave only a segment's name.
    static let script = """
        cd /var/backups/postgres
        newest=$(ls base | tail -n 1)
        echo "base $newest"
        [ -z "$newest" ] || grep -m 1 '"Timeline"' "base/$newest/backup_manifest"
        find wal -maxdepth 1 -ignore_readdir_race -type f -size 1048576c -printf '%f\n'
        """

    /// Reads what ``script`` prints.
    init(_ text: String) {
        for line in text.split(separator: "\n") {
            let words = line.split { $0 == " " || $0 == "," || $0 == "\"" }.map(String.init)
            if words.first == "base" {
                newest = words.dropFirst().first
            } else if let timeline = words.firstIndex(of: "Timeline"),
                let start = words.firstIndex(of: "Start-LSN"), words.count > start + 2, timeline + 2 < start,
                let number = UInt32(words[timeline + 2])
            {
                begins = LogSegment(timeline: number, position: words[start + 2])
            } else if let segment = LogSegment(name: String(line)) {
                segments.insert(segment)
            }
        }
    }

    /// The newest segment in the archive; nil if there is none.
    var end: LogSegment? { segments.max { ($0.timeline, $0.number) < ($1.timeline, $1.number) } }

    /// What is missing to restore the database up to the end of a segment; nil if nothing is.
    func lack(to last: LogSegment) -> String? {
        guard let newest, var segment = begins else { return "there is no base backup" }
        guard segment.timeline == last.timeline else {
            return "base backup \(newest) is of timeline \(segment.timeline), the server on \(last.timeline)"
        }
        while segment.number <= last.number {
            guard segments.contains(segment) else { return "\(segment) is missing since \(newest)" }
            segment = segment.next
        }
        return nil
    }
}
