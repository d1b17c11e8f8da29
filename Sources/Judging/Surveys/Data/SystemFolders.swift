import Basics
import EmbeddedPython
import Foundation

/// The folders that belong to a machine's system, from the table that the survey's readers use too.
///
/// The readers' own lists are described in `Sources/Python/survey/system_folders.py`.
struct SystemFolders: Decodable {
    // The table is part of this program, and a test reads it.
    // swift-format-ignore: NeverUseForceTry
    static let all = try! JSONDecoder().decode(Self.self, from: Data(Python.Survey.system_folders_json.utf8))

    /// Each folder in one of these belongs to another program or person.
    private let shared: Set<String>
    /// Packages and playbooks fill these, with all that is below them.
    private let ofPackages: [String], ofSetUp: [String]
    /// Programs keep their state below these, also if nobody uses them.
    private let ofPrograms: [String]
    /// The files that lie directly in these are the machine's own.
    private let ofMachine: Set<String>

    /// Whether several programs keep their folders in this one, as in `/srv` and `/var/cache`.
    func isShared(_ folder: String) -> Bool { shared.contains(folder) || folder.parent == "var" }

    /// Whether a folder may have other files beside an app's data, as `/etc/nginx` and a home folder do.
    func hasFilesOfOthers(_ folder: String) -> Bool {
        isShared(folder) || ofPackages.contains(where: folder.isAt) || ofSetUp.contains(folder)
            || folder.parent == "home"
    }

    /// Whether the set-up of a machine makes a file again; `root` is the folder under which the survey lists it.
    func isInstalled(_ path: String, directlyIn root: String?) -> Bool {
        (ofPackages + ofSetUp).contains(where: path.isAt) || root.map(ofMachine.contains) == true
    }

    func mayBeOfUnusedProgram(_ folder: String) -> Bool { ofPrograms.contains(where: folder.isAt) }
}
