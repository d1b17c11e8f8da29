import Boundary
import Foundation
import Testing

@testable import DrillEngine
@testable import Machines

struct LabRequestTests {
    private typealias Request = LabRequest<String, Int>
    private let root = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path

    @Test func `answers arrive after the sandbox is deleted`() async throws {
        defer { try? FileManager.default.removeItem(atPath: root) }
        let runs = try RunFolders.open(environment: ["DRILL_RUNS": root])
        let lease = try Lease.take(in: runs, purpose: "a test", profile: "small")
        let lab = try SandboxRoll(runs: runs).entry(lease.id)
        async let last = Request.send("count", to: lab, within: .seconds(600)) { $0 > 1 }
        let request = try await eventually("it is asked", within: .seconds(600)) {
            Request.take(from: lab.folder)
        }
        #expect(request.question == "count" && Request.take(from: lab.folder) == nil)
        lease.release()
        for number in 1...3 { request.answer(number) }
        #expect(try await last == 2)
    }

    @Test func `nobody waits for an owner that is gone`() async throws {
        defer { try? FileManager.default.removeItem(atPath: root) }
        try HostFiles.makePrivateFolder(root)
        let lab = SandboxRoll.Entry(id: "s-0000", folder: root, record: nil, isOwned: false)
        let error = await #expect(throws: WaitError.self) {
            try await Request.send("count", to: lab, within: .seconds(600))
        }
        #expect(error?.hopeless == true)
    }
}
