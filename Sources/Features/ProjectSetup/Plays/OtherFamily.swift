import Provisioning
import StrictYAML

/// A task for a Linux family other than Debian, recognized by its package manager, such as `dnf`.
struct OtherFamily {
    /// The message for the user: where the first such task is, what happens to it on Debian, and what to do.
    let objection: String
    /// Whether the task would run, and the plays seem to have no branch for Debian.
    let mustFail: Bool

    /// The modules and programs that show each family.
    private static let families = [
        "Fedora and RHEL": ["dnf", "dnf5", "yum", "yum_repository", "rpm_key", "redhat_subscription"],
        "SUSE": ["zypper", "zypper_repository"], "Arch Linux": ["pacman"], "Alpine": ["apk"],
    ]

    /// Nil if there is no such task, or if the plays skip it on Debian and have Debian tasks in its place.
    init?(in tasks: [PlayTask]) {
        let found = tasks.compactMap { task -> (task: PlayTask, manager: String, family: String)? in
            let isCommand = ["command", "shell", "raw"].contains(task.shortModule)
            let program = task["_", "cmd"].first?.split(separator: " ").first { $0 != "sudo" }
            let manager = isCommand ? String(program ?? "") : task.shortModule
            return Self.families.first { $0.value.contains(manager) }.map { (task, manager, $0.key) }
        }
        let knowsDebian = tasks.contains { $0.runs && ["apt", "package"].contains($0.shortModule) }
        guard
            let (task, manager, family) = found.first(where: \.task.runs) ?? (knowsDebian ? nil : found.first)
        else { return nil }
        mustFail = task.runs && !tasks.contains { $0.shortModule == "apt" }
        objection =
            "\(task.place): \(manager) is for \(family), and the machines have Debian, where this task "
            + (task.runs
                ? "cannot run; give the play a task for Debian, or add \(YAMLText.quoted(task.label)) to `ansible.leaveOut`"
                : "is skipped; give the play a task for Debian")
    }
}
