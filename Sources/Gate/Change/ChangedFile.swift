/// One file that a change touches, as the diff describes it.
struct ChangedFile: Sendable, Equatable {
    /// Its path after the change, or before it if the file is deleted.
    var path: String
    /// Its mode before the change, as git writes it; nil if the file is new or the diff does not state the mode.
    var oldMode: String?
    /// Its mode after the change; nil if the file is deleted or the diff does not state the mode.
    var newMode: String?
    /// Whether the diff does not show its content, because it is binary or in Git LFS.
    var isUnseen = false
    /// The removed lines, without the minus.
    var removed: [String] = []
    /// The added lines, without the plus.
    var added: [String] = []
    /// The lines that stay as they are, as far as the diff shows them.
    var unchanged: [String] = []
    /// The line numbers of the removed lines in the old file, counted from 1.
    var removedAt: [Int] = []
    /// The line numbers of the added lines in the new file, counted from 1.
    var addedAt: [Int] = []

    /// Whether it is deleted.
    var isDeleted = false
    /// Whether it was not there before.
    var isNew = false

    /// Why the file's mode alone blocks the change, whatever the rules say about its path; nil for a plain file.
    var modeProblem: String? {
        switch newMode {
        case "120000": "is a symbolic link, and no rule can check its target"
        case "160000": "is a submodule, and no rule can check its contents"
        case nil, "100644", "100755": nil
        default: "has the mode \(newMode ?? "?"), so it is not a regular file"
        }
    }
}
