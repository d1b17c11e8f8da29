package import Evidence
import Judges

/// The backup files from production that a case restores.
package struct RealBackups: Sendable {
    /// The name of the `git config` setting with which a user asks to see the lab's output.
    package static let outputSetting = CaseRecord.outputSetting

    package let files: [Verdict.Backup]
    /// Whether the user has asked to see the lab's output and logs, although they may contain data from production.
    package let keepsOutput: Bool

    package init(files: [Verdict.Backup], keepsOutput: Bool) {
        self.files = files
        self.keepsOutput = keepsOutput
    }
}

/// A backup from production is missing or too old.
package struct UnusableBackup: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}
