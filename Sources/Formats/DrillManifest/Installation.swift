import Foundation

/// The files that come with the programs: the built-in profiles, the guard's collection and the set-up scripts.
package enum Installation {
    /// `PREFIX/share/recovery-drills` if this program was put into `PREFIX/lib/recovery-drills`; nil if it was not.
    package static let share: String? = {
        let program = Bundle.main.executableURL ?? URL(filePath: CommandLine.arguments[0])
        let share = program.resolvingSymlinksInPath().deletingLastPathComponent()
            .appending(path: "../../share/recovery-drills").standardized.path
        return FileManager.default.fileExists(atPath: "\(share)/Fixtures") ? share : nil
    }()

    /// The folder with these files: the installation's, or else that of the sources which this program was built from.
    package static var folder: String {
        share ?? URL(filePath: #filePath).appending(path: "../../../..").standardized.path
    }
}
