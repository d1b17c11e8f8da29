/// One file that a change touches, as the diff describes it.
struct ChangedFile: Sendable, Equatable {
    /// The file's path after the change, or before it if the file is deleted.
    var path: String
    /// The file's mode before the change, as git writes it; nil if the file is new or the diff does not state the mode.
    var oldMode: String?
    /// The file's mode after the change; nil if the file is deleted or the diff does not state the mode.
    var newMode: String?
    /// Whether the diff hides the file's content, because the file is binary, very large or in Git LFS.
    var isContentHidden = false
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
    /// The line numbers of the unchanged lines in the new file, counted from 1.
    var unchangedAt: [Int] = []

    var isDeleted = false
    var isNew = false

    /// Why the gate refuses this type of file, such as a symbolic link; nil for a regular file.
    var modeProblem: String? {
        switch newMode {
        case "120000": "is a symbolic link, and no rule can check its target"
        case "160000": "is a submodule, and no rule can check its contents"
        case nil, "100644", "100755": nil
        default: "has the mode \(newMode ?? "?"), so it is not a regular file"
        }
    }
}
