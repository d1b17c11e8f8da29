import Foundation

/// The commands that messages advise.
///
/// A message names only `drillctl`, since a user's project has neither our Makefile nor our scripts. A target of `make` is
/// advised only through this file, and only in the clone, where it also builds the program.
extension Checkout {
    /// The command line with these arguments; in the clone that this program was built from, that of `make` instead.
    package func advice(_ arguments: String, inClone target: String) -> String {
        isSourceOfThisProgram ? "make \(target)" : "drillctl \(arguments)"
    }

    /// The command line with these arguments, which also names the profile unless it is the chosen one.
    package func advice(_ arguments: String, forProfile name: String) -> String {
        "drillctl \(arguments)" + (name == chosenProfile() ? "" : " --profile \(name)")
    }

    /// A file's path as an argument of an advised command, which is typed in the current folder.
    package func pathFromHere(to file: String) -> String {
        FileManager.default.currentDirectoryPath == path ? relativePath(of: file) : file
    }
}
