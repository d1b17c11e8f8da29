import Runbooks

/// Notices the failures that bash lets pass: `cd /opt/bakup && ./verify.sh` neither trips `set -e` nor runs the ERR trap.
///
/// A DEBUG trap sees each statement's status when the next one begins. An unexpected status gets a `StatusNote`, unless it
/// came from a test, as in `[ -e x ] && y`. The script itself is not changed.
enum StatementWatch {
    /// The DEBUG trap; it prints nothing under `set -x`, and its last argument keeps `$_` as it was.
    private static let trap =
        #"{ __drill_next "$?" "$LINENO" "${PIPESTATUS[*]}" "$_"; } 3>&2 2>/dev/null || :"#

    /// The trap's bash functions; `__drill_asked STATUS` tells whether the last command was only a test that said "no".
    ///
    /// A subshell's status is left to the ERR trap, since the DEBUG trap would see that of the statement before. `set -x` is
    /// turned off before the driver's last line, which is not part of the runbook. Only the operator's side has the
    /// driver, which takes notes.
    private static let functions = #"""
        __drill_asked() { case "$1 $__drill_last" in
        "1 [ "* | "1 [[ "* | "1 (("* | "1 test "* | "1 "*" test -"* | "1 grep "* | "1 pgrep "* | "1 command -v "* |
        [134]" "*systemctl*" is-"*) ;; *) return 1 ;; esac; };
        __drill_next() { (( ${#BASH_SOURCE[@]} == __drill_depth + 1 && BASH_SUBSHELL == __drill_level )) || return 0;
        local next=${__drill_statements[$2]-0};
        if [[ ${__drill_folder-} ]]; then (( __drill_at == 0 || $1 == 0 )) || __drill_piped "$__drill_line" "$3";
        (( next == 0 || next == __drill_at )) || __drill_begins "$next"; fi;
        if (( next != __drill_at )); then
        if [[ $__drill_at != 0 && -z $__drill_noted && " $__drill_fine " != *" $1 "* && $BASH_COMMAND != "( "* ]] &&
        ! __drill_asked "$1"; then printf '\#(StatusNote.format)' "$__drill_name" "$__drill_line" "$1" >&3;
        fi; __drill_at=$next __drill_noted=; fi;
        [[ $BASH_COMMAND != __drill_come ]] || set +x;
        (( next == 0 )) || __drill_line=$2 __drill_last=$BASH_COMMAND; };
        """#.replacing("\n", with: " ")

    /// The commands that start watching a step, on one line.
    static func prelude(for step: ShellStep) -> String {
        let statements = Statement.all(in: step.script, firstLine: step.firstLine)
            .flatMap { statement in statement.lines.map { "[\($0)]=\(statement.lines.lowerBound)" } }
        let fine = step.expectedExits.union([0]).sorted().map(String.init).joined(separator: " ")
        return """
            \(functions) __drill_statements=(\(statements.joined(separator: " "))) __drill_fine='\(fine)' \
            __drill_name=\(step.file.shellQuoted) __drill_depth=${#BASH_SOURCE[@]} __drill_level=$BASH_SUBSHELL \
            __drill_at=0 __drill_last= __drill_noted= __drill_debug=\(trap.shellQuoted); trap "$__drill_debug" DEBUG;\u{20}
            """
    }
}
