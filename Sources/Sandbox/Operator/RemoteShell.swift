import Runbooks

/// Runs steps on a machine that the runbook has logged in to.
///
/// Each step has its own connection, so that it has an exit status and no connection has to survive a reboot. A file on the
/// machine carries variables, functions, aliases and the working folder from one step to the next. The script is sent on
/// standard input, never as an argument, because it may hold a secret.
struct RemoteShell {
    private let logins: [Login]
    /// The `ssh` command, with its placeholders filled in.
    private let ssh: String
    /// The name of the file in which the machine keeps the shell's state.
    private let name: String
    /// The state file's path as a shell word, valid once `locating` has run on the machine.
    private let state = #""$__drill_state""#

    /// - Parameter token: Distinguishes this section's files from those of an earlier section.
    init(_ logins: [Login], token: String, values: StepValues) {
        self.logins = logins
        ssh = values.applied(to: logins.first?.block?.script ?? "ssh")
        name =
            ".drill-\(token)-"
            + logins.map { "\($0.line)\($0.user ?? "")" }.joined(separator: "-")
            .filter { $0 != "/" }
    }

    /// One line for the operator's shell that runs a step on the machine.
    func command(for step: ShellStep, onTerminal: Bool, startsJobs: Bool) -> String {
        let program = program(for: step, startsJobs: startsJobs && !onTerminal)
        guard onTerminal else { return feeding("eval \(program.shellQuoted) </dev/null") }
        // The terminal needs standard input, so the script is first uploaded as a file.
        let file = "/tmp/\(name).step"
        let upload = feeding("umask 077; printf %s \(("rm -f \(file)\n" + program).shellQuoted) >\(file)")
        return "\(upload) && \(ssh) -tt -o LogLevel=ERROR \(bash) \(file)\n"
    }

    /// One line for the operator's shell that kills the background jobs which steps have left on the machine.
    var endingJobs: String { feeding("\(locating); kill $(cat \(state).jobs)") }

    private var locating: String { "__drill_state=${TMPDIR:-/tmp}/\(name)" }

    private var bash: String {
        logins.compactMap(\.user).map { "sudo -n -H -u \($0) -- " }.joined() + "bash -l"
    }

    private func feeding(_ program: String) -> String { "\(ssh) -T \(bash) -s <<<\(program.shellQuoted)" }

    private func program(for step: ShellStep, startsJobs: Bool) -> String {
        var step = step
        let expected = step.expectedExits.union([0]).sorted().map(String.init).joined(separator: " | ")
        let failure = StatusNote.command(file: step.file)
        if !step.isStrict {
            step.prelude += "trap \(failure.shellQuoted) ERR; "
        } else {
            let trap =
                "__drill_status=$?; case $__drill_status in \(expected)) ;; *) (exit $__drill_status) || "
                + "{ \(failure); }; exit $__drill_status ;; esac"
            let errexit = step.expectedExits.subtracting([0, 255]).isEmpty ? "e" : ""
            step.prelude += "set -\(errexit)uo pipefail; trap \(trap.shellQuoted) ERR; "
        }
        step.prelude += StatementWatch.prelude(for: step)
        let startsAtHome = if case .user(_, isLoginShell: true)? = logins.last?.kind { true } else { false }
        // A background job's output would hold the connection open, so the output goes through a file.
        let output = startsJobs ? ">>\(state).output 2>&1" : ""
        return """
            \(locating)
            __drill_leave() {
                \(Self.relaxing); umask 077
                {
                    for __drill_name in $(compgen -v); do
                        case $__drill_name in \(Self.ownVariables)) ;; *) declare -p "$__drill_name" ;; esac
                    done
                    for __drill_name in $(compgen -A function); do
                        case $__drill_name in __drill* | exit) ;; *) declare -f "$__drill_name" ;; esac
                    done
                    alias -p
                    printf 'cd %q\\n' "$PWD"
                } >\(state)
                \(startsJobs ? "jobs -p >>\(state).jobs; cat \(state).output >&3; : >\(state).output" : ":")
            } 2>/dev/null
            exit() { __drill_status=${1-$?}; \(Self.relaxing); builtin exit "$__drill_status"; }
            exec 3>&1
            shopt -s expand_aliases
            if [ -O \(state) ]; then . \(state) 2>/dev/null; else \(startsAtHome ? "cd" : ":"); fi
            trap __drill_leave EXIT
            . <(printf %s \((step.text + "\n__drill_status=$?\n").shellQuoted)) \(output) \(startsJobs ? "3>&-" : "")
            \(step.isStrict ? "! __drill_asked $__drill_status || __drill_status=0" : "")
            \(Self.relaxing); (exit $__drill_status)
            """
    }

    /// Turns off errexit and the failure traps, before the shell ends.
    ///
    /// `exit` in a login shell runs `~/.bash_logout`, and Debian's fails without a console. That must not fail the step. A
    /// step that ends without `exit` does not run that file, since the person has not logged out.
    private static let relaxing = "set +eu; trap - ERR DEBUG"

    /// The variables that bash and the connection set themselves, which are not carried to the next step.
    private static let ownVariables =
        "BASH* | COMP_* | EPOCH* | SSH_* | SUDO_* | XDG_* | __drill* | _ | DIRSTACK | EUID | FUNCNAME | GROUPS | HISTCMD | "
        + "LINENO | PIPESTATUS | PPID | PWD | RANDOM | SECONDS | SHELLOPTS | SHLVL | SRANDOM | TERM | UID"
}

extension String {
    /// The text as one word of bash, on one line.
    var shellQuoted: String {
        var quoted = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            if scalar == "\\" || scalar == "'" || scalar == "\n" { quoted.append("\\") }
            quoted.append(scalar == "\n" ? "n" : scalar)
        }
        return "$'\(String(quoted))'"
    }
}
