import Basics
import Provisioning
import Surveys

/// What a job has written, and is still there after its end.
///
/// A file that a program had open before the job began is that program's own, such as the journal of a server.
struct WrittenFiles {
    /// The script that runs on each machine before the job.
    static let begin =
        "find -L /proc/[0-9]*/fd -maxdepth 1 -type f -printf '%D:%i\\n' >\(stamp) 2>/dev/null || true; touch \(stamp)"

    private static let stamp = "/run/drill-stamp"
    private static let notBackups = [
        "/proc", "/sys", "/dev", "/run", "/usr/lib", "/usr/share", "/var/log", "*/containerd", "*/overlay2",
        "*/systemd",
    ]

    /// The paths by machine.
    let files: [String: Set<String>]
    /// The folders in which something was added or deleted, by machine.
    let folders: [String: Set<String>]

    init(in lab: LabAccess, surveyedAs survey: LabSurvey) async throws {
        let paths = try await lab.lines(on: lab.machines) { machine in
            let pruned = (Self.notBackups + survey.rewrittenPaths(on: machine)).map {
                "-path \($0.asShellWord) -prune -o "
            }
            return #"""
                { find / \#(pruned.joined()) -cnewer \#(Self.stamp) \
                    \( -type d -printf '- %p/\n' -o -type f -size +0 -printf '%D:%i %p\n' \) || true; } |
                    awk 'FILENAME != "-" { open[$1]; next } !($1 in open) { sub(/^[^ ]* /, ""); print }' \#(Self.stamp) -
                """#
        }
        files = paths.mapValues { Set($0.filter { !$0.hasSuffix("/") }) }
        folders = paths.mapValues { Set($0.filter { $0.hasSuffix("/") }) }
    }
}
