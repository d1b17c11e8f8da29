import Basics
import Machines

extension Testbed {
    /// The failed units of all machines with their last log lines, starting with a line break; empty if there are none.
    ///
    /// They go into the error of a failed build, whose machines may be gone when that error is read.
    /// - Parameter error: If given, only the units that it names are listed.
    package func failedUnits(namedIn error: String? = nil) async -> String {
        let script = #"""
            for unit in $(systemctl list-units --state=failed,auto-restart --plain --no-legend | cut -d' ' -f1); do
                case ${1:-$unit} in *"$unit"*) ;; *) continue ;; esac
                printf '\n%s\n' "the unit $unit has failed on $0:"
                # What systemd says of each new attempt would push out what the program has said.
                journalctl --unit "$unit" --lines 100 --output cat | tac | awk '!/restart counter/ && !seen[$0]++' |
                    head -n 12 | tac | cut -c-300 | sed 's/^/  /'
            done
            """#
        var seen = ""
        for machine in sandbox.machines.keys.sorted() {
            seen +=
                ((try? await output(
                    of: ["sh", "-c", script, machine, error?.shortened(to: 10_000) ?? ""], on: machine)) ?? "")
                .dropLast()
        }
        return seen
    }
}
