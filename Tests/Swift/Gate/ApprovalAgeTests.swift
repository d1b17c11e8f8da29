import DrillManifest
import Foundation
import Testing

@testable import Evidence
@testable import Gate

struct ApprovalAgeTests {
    @Test func `an approval counts from its date until it is too old`() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "approval-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        _ = try Git(in: folder.path).entries(["init", "--quiet"])
        let repository = try Repository(around: folder.path)
        let key = SigningKey()
        try EvidenceBranch.read(from: repository)
            .approve("digest", of: ["a.yml"], signedBy: key, trusting: [key.publicKey])
        let branch = try EvidenceBranch.read(from: repository)
        let counted = [-240, -2, -0.5, 0, 24 * 34, 24 * 36].filter { (hoursLater: Double) in
            let now = Date(timeIntervalSinceNow: hoursLater * 3600)
            return branch.approves("digest", by: [key.publicKey], withinDays: 35, of: now)
        }
        #expect(counted == [-0.5, 0, 816])
    }
}
