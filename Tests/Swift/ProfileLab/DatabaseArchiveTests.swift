import Testing

@testable import ProfileLab

/// Which segments of the database's log are archived, read from the names of the files.
@Suite struct DatabaseArchiveTests {
    @Test(arguments: [
        "000000010000000000000016", "0000000200000003000000FF", "00000001000000010000007B",
    ])
    func aSegmentIsNamedAsItsFile(_ name: String) throws {
        #expect(try #require(LogSegment(name: name)).description == name)
    }

    @Test(arguments: [
        "", "00000002.history", "000000010000000000000016.partial", "00000001000000000000001G",
        "000000010000000000001000",
    ])
    func whatIsNoSegmentIsNone(_ name: String) {
        #expect(LogSegment(name: name) == nil)
    }

    @Test func theOneAfterTheLastOfAFileBeginsTheNext() {
        let last = LogSegment(name: "000000010000000000000FFF")
        #expect(last?.next.description == "000000010000000100000000")
    }

    @Test func aPositionIsInTheSegmentOfItsMegabyte() {
        #expect(
            LogSegment(timeline: 1, position: "0/3012A48") == LogSegment(name: "000000010000000000000030"))
        #expect(
            LogSegment(timeline: 2, position: "1/FF")?.description == "000000020000000100000000")
        #expect(LogSegment(timeline: 1, position: "elsewhere") == nil)
    }

    static let gap = "000000010000000000000012 is missing since 20261124T223617Z"

    /// The segments archived since a base backup, the segment to restore up to, and what is missing for that.
    @Test(
        arguments: [
            ("11 12 13", "000000010000000000000013", nil),
            ("11 13", "000000010000000000000013", gap),
            // The segment is not archived yet.
            ("11", "000000010000000000000012", gap),
            (
                "11", "000000020000000000000011",
                "base backup 20261124T223617Z is of timeline 1, the server on 2"
            ),
        ] as [(String, String, String?)])
    func whatIsMissingIsNamed(_ kept: String, _ last: String, _ lack: String?) throws {
        let segments = kept.split(separator: " ").map { "0000000100000000000000\($0)\n" }.joined()
        let archive = DatabaseArchive(
            """
            base 20261124T223617Z
            { "Timeline": 1, "Start-LSN": "0/1100028", "End-LSN": "0/1100100" }
            \(segments)00000002.history
            """)
        #expect(archive.newest == "20261124T223617Z")
        #expect(archive.end?.description.suffix(2) == kept.suffix(2))
        #expect(archive.lack(to: try #require(LogSegment(name: last))) == lack)
    }

    @Test func withoutABaseBackupSegmentsAreWorthNothing() throws {
        let archive = DatabaseArchive("base \n000000010000000000000011\n")
        #expect(
            archive.lack(to: try #require(LogSegment(name: "000000010000000000000011")))
                == "there is no base backup")
    }
}
