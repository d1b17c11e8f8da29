import DrillEngine
import Machines

extension Testbed {
    /// The failed units of all machines with their last lines, after a line break; empty if there are none.
    ///
    /// The machines of a failed build may be gone when its error is read.
    func failedUnits() async -> String {
        let script = #"""
            for unit in $(systemctl list-units --state=failed,auto-restart --plain --no-legend | cut -d' ' -f1); do
                printf '\n%s\n' "the unit $unit has failed on $0:"
                journalctl --unit "$unit" --lines 10 --output cat | cut -c-300 | sed 's/^/  /'
            done
            """#
        var seen = ""
        for machine in sandbox.machines.keys.sorted() {
            seen += ((try? await output(of: ["sh", "-c", script, machine], on: machine)) ?? "").dropLast()
        }
        return seen
    }
}
