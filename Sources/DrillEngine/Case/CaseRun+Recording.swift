import Evidence
import Foundation
import Judges

extension CaseRun {
    /// Adds a check to the case's recording, if one was asked for.
    ///
    /// A case with real backups gets none.
    func record(_ check: @autoclosure () throws -> Recording.Check) throws {
        guard let folder = plan.recordings, verdict.backups == nil else { return }
        recording.checks.append(try check())
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let name = "\(plan.drill), \(plan.caseName)".replacing("/", with: "-")
        try evidence.journal.redactor.redact(json: JSONEncoder().encode(recording))
            .write(to: URL(filePath: "\(folder)/\(name).json"))
    }
}
