import ArgumentParser
import DrillKit
import Foundation
import Machines

/// Runs `ssh` to a machine, from the operator's place in the sandbox.
struct SSH: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ssh",
        abstract: "Log in to a machine of the lab, as the operator does.",
        discussion: """
            Runs `ssh MACHINE` inside the sandbox, with the lab's keys and without a way out. What follows \
            the machine is the command to run there; put `--` before it if it has options, or drillctl may \
            take them for its own.

            Examples:
              $ drillctl ssh pi1
              $ drillctl ssh pi2 sudo systemctl status openbao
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
                lastSeen: way.machines.keys.sorted().joined(separator: ", "), next: "name one of these")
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
            A shell in the place where runbooks are followed: `ssh` and the profile's tools at hand, the lab's \
            machines by name, nothing of this host, and no way out of the sandbox. What follows `--` \
            is run in place of the shell, in ~/lab.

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
