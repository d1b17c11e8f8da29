import Foundation
import Testing

@testable import DrillEngine

/// Evidence must not name the commit of sources that are newer than the program.
@Suite struct BuildAgeTests {
    private func checkout(_ body: (String) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "age-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        for path in ["Package.swift", "Sources/A/a.swift", "Sources/A/b.py", "Drills/D.swift", "README.md"] {
            let file = "\(folder)/\(path)"
            try FileManager.default.createDirectory(
                atPath: (file as NSString).deletingLastPathComponent, withIntermediateDirectories: true)
            try Data().write(to: URL(filePath: file))
            try FileManager.default.setAttributes(
                [.modificationDate: Date(timeIntervalSince1970: 1000)], ofItemAtPath: file)
        }
        try body(folder)
    }

    @Test(arguments: ["Package.swift", "Sources/A/a.swift", "Sources/A/b.py", "Drills/D.swift"])
    func tellsASourceThatIsNewer(_ path: String) throws {
        try checkout { folder in
            let age = BuildAge(current: Date(timeIntervalSince1970: 1500))
            #expect(age.newerSource(in: folder) == nil)
            for (name, newer) in [("README.md", nil), (path, "\(folder)/\(path)")] as [(String, String?)] {
                try FileManager.default.setAttributes(
                    [.modificationDate: Date(timeIntervalSince1970: 2000)],
                    ofItemAtPath: "\(folder)/\(name)")
                #expect(age.newerSource(in: folder) == newer)
            }
        }
    }

    /// The sources are from second 1000.
    @Test(
        arguments: [
            ("nothing linked by a later build", 900, 1500, 1600, true),
            ("edited during the build that linked", 1100, 950, 1200, false),
            ("linked by the build", 1100, 1050, 1200, true),
            ("linked after the last build with marks", 1100, 800, 900, true),
            ("edited after everything", 700, 600, 800, false),
        ] as [(String, Double, Double, Double, Bool)])
    func judgesByTheBeginningOfTheBuild(
        _ what: String, linked: Double, begun: Double, ended: Double, isCurrent: Bool
    ) throws {
        try checkout { folder in
            for (name, second) in [("program", linked), ("begun", begun), ("ended", ended)] {
                let file = "\(folder)/\(name)"
                try Data().write(to: URL(filePath: file))
                try FileManager.default.setAttributes(
                    [.modificationDate: Date(timeIntervalSince1970: second)], ofItemAtPath: file)
            }
            let newer = BuildAge(of: "\(folder)/program").newerSource(in: folder)
            #expect((newer == nil) == isCurrent)
        }
    }

    @Test func doesNotBelieveAProgramWithoutAnAge() throws {
        try checkout { #expect(BuildAge(current: nil).newerSource(in: $0) != nil) }
    }
}
