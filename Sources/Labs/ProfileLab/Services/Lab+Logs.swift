package import Evidence
import Machines

/// What the machines have logged, which is gone with their sandbox.
extension Lab {
    /// The last lines that each machine has logged since its boot, in the order of the machines' names.
    ///
    /// It takes half a minute at most. A machine that is off or does not answer gets a note instead of its lines.
    package func lastLogs() async -> [JournalEntry.Logged] { await sandbox.lastLogs(by: Self.lastLines) }

    /// Prints the end of the journal, then the warnings and errors of GlusterFS, which has files of its own.
    ///
    /// Logins and the agent's commands are left out: a step that waits makes hundreds, and the transcript has them.
    /// PostgreSQL logs a statement that fails, and one of Vault's has a password that no safe knows.
    private static let lastLines = #"""
        journalctl --lines 3000 --no-pager --no-hostname --output short-iso |
          awk '/^[^ ]/ { skip = $2 ~ /^(sshd|sudo|runuser|qemu-ga)\[/ } !skip' | tail -n 400 |
          sed -E "s/(password +)'[^']*'/\1[redacted:password]/Ig"
        grep -hsE '^\[[^]]+\] [WEC] ' /var/log/glusterfs/*.log /var/log/glusterfs/bricks/*.log | sort | tail -n 40
        """#
}
