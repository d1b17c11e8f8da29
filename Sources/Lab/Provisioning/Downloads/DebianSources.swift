import DrillManifest
import Machines

/// Enables Debian's own apt sources if their hosts can be reached.
enum DebianSources {
    private static let script = #"""
        file=/etc/apt/sources.list.d/drill-downloads.list
        umask 022
        while read -r source; do
            host=${source#*://}
            ! echo "${host%%[:/ ]*}" | grep -qxE "$1" || echo "$source"
        done <"$0" >$file
        [ -s $file ] || { rm $file; exit 0; }
        # A server has its mirror's lists before the first play. If they cannot be had, that play will say why.
        [ "$2" = false ] || timeout 100 apt-get update || true
        """#

    /// Gives every machine the sources that these rules let through, and no others.
    static func follow(_ rules: SquidConfiguration?, in testbed: Testbed, update: Bool) async throws {
        let allowed = (rules?.sources ?? []).map { ProfileManifest.DownloadsEntry.expression(for: $0.host) }
        try await testbed.sandbox.everyMachine { machine in
            let output = try await testbed.run(
                ["sh", "-ec", script, DebianImage.mirrorList, allowed.joined(separator: "|"), "\(update)"],
                on: machine.name, timeout: .seconds(120))
            guard output.exit == 0 else {
                throw DrillError(
                    "apt's sources on \(machine.name) could not be changed", lastSeen: output.lastLine)
            }
        }
    }
}
