import ArgumentParser
import Basics
import Gate

/// The command `drillctl gate` as a separate program for CI, without libcurl and the code that starts machines.
@main
struct DrillGate: ParsableCommand {
    static let configuration = {
        var configuration = GateCommand.configuration
        configuration.commandName = "drill-gate"
        return configuration
    }()

    @OptionGroup var gate: GateCommand

    static func main() {
        ProgramOutput.prepare()
        main(nil)
    }

    func run() throws {
        WaitingNotice.shared.start(as: "gate")
        defer { WaitingNotice.shared.stop() }
        try gate.run()
    }
}
