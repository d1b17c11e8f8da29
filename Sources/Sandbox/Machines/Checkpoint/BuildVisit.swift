import Foundation

/// Records whether a person entered a lab during its build; such a lab may be changed, and must not become a checkpoint.
///
/// A visitor makes a file, and the builder a folder of the same name. Only one of the two can succeed.
package struct BuildVisit {
    /// The purpose in the lease of a sandbox that is being built.
    package static let purpose = "bring-up"

    private let mark: String

    /// The record for the sandbox in this folder.
    package init(in folder: String) { mark = "\(folder)/visit" }

    /// Records a visit; returns false if it is too late, because the lab is being frozen.
    package func begin() -> Bool {
        let file = open(mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
        return file >= 0 && close(file) == 0
    }

    /// Refuses all later visits; returns false if there has already been one.
    func exclude() -> Bool { mkdir(mark, 0o700) == 0 || errno != EEXIST }
}
