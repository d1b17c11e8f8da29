import Foundation

/// Whether a person has entered a lab while it was built: he may have changed it, so it must not become a checkpoint.
///
/// A visitor makes a file, and the builder a folder of the same name. Only one of the two can succeed.
package struct BuildVisit {
    /// The purpose that the lease of a sandbox names if it is being built.
    package static let purpose = "bring-up"

    private let mark: String

    /// That of the sandbox in this folder.
    package init(in folder: String) { mark = "\(folder)/visit" }

    /// Notes a visitor; false if he comes too late, because the lab is being frozen.
    package func begin() -> Bool {
        let file = open(mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        return file >= 0 && close(file) == 0
    }

    /// Lets nobody in any more; false if somebody has come.
    func exclude() -> Bool { mkdir(mark, 0o700) == 0 || errno != EEXIST }
}
