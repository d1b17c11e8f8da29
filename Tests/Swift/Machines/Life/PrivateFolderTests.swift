import Foundation
import Machines
import Synchronization
import Testing

struct PrivateFolderTests {
    @Test func `commands that start together both accept the folder that one of them makes`() {
        let top = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path
        defer { try? FileManager.default.removeItem(atPath: top) }
        let errors = Mutex<[String]>([])
        DispatchQueue.concurrentPerform(iterations: 2) { _ in
            for number in 0..<500 {
                do { _ = try RunFolders.open(environment: ["DRILL_RUNS": "\(top)/\(number)"]) } catch {
                    errors.withLock { $0.append("\(error)") }
                }
            }
        }
        #expect(errors.withLock(\.first) == nil)
    }
}
