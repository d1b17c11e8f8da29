import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines

/// Runs `ssh` to a machine, from the operator's environment in the sandbox.
struct SSH: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ssh",
        abstract: "Log in to a machine of the lab, as the operator does.",
        discussion: """
            Runs `ssh MACHINE` inside the sandbox, with the lab's keys and no access to the outside. \
            Arguments after the machine are the command to run there. If the command has options, put `--` \
            before it, or drillctl may read them as its own.

            Exits with the status of ssh.

            Examples:
              $ drillctl ssh pi1
              $ drillctl ssh pi2 sudo systemctl status docker
              $ drillctl ssh pi3 -- df -h
            """)

    @OptionGroup var choice: SandboxChoice
    @Argument(help: "The machine, such as pi1.") var machine: String
    @Argument(parsing: .allUnrecognized, help: "A command to run there instead of a shell.")
    var command: [String] = []

    func run() throws {
        let (entry, way) = try SandboxRoll(runs: try RunFolders.open()).enter(choice.sandbox)
        guard way.machines[machine] != nil else {
            throw DrillError(
                "no machine of \(entry.id) is called \(machine)",
                lastSeen: way.machines.keys.sorted().joined(separator: ", "), next: "choose one of these")
        }
        try Exec.become(
            way.command(
                ["ssh", machine] + command, terminal: Settings.current.variables["TERM"]))
    }
}

/// Opens the operator's shell.
struct Shell: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the operator's shell in the lab.",
        discussion: """
            Opens a shell in the environment where runbook steps run. It has `ssh` and the profile's tools, \
            and reaches the lab's machines by name. It cannot access this host or anything else outside the \
            sandbox. A command after `--` runs in ~/lab instead of the shell.

            Exits with the status of the shell or the command.

            Examples:
              $ drillctl shell
              operator:~$ vault status -address=https://pi1:8200
              $ drillctl shell -- ansible all -m ping
            """)

    @OptionGroup var choice: SandboxChoice
    @Argument(
        parsing: .postTerminator, help: "A program to run there instead of a shell, with its arguments.")
    var command: [String] = []

    func run() throws {
        let (_, way) = try SandboxRoll(runs: try RunFolders.open()).enter(choice.sandbox)
        // The prompt is set on the command line, since the operator's home holds only what a runbook needs.
        let prompt = #"PS1='operator:\w\$ ' exec bash --norc --noprofile -i"#
        let once = #"[ ! -d lab ] || cd lab; exec "$@""#
        try Exec.become(
            way.command(
                ["bash", "-c"] + (command.isEmpty ? [prompt] : [once, "drillctl shell"] + command),
                terminal: Settings.current.variables["TERM"]))
    }
}
