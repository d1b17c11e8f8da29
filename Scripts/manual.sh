#!/bin/bash
# manual.sh DRILLCTL: prints the manual page, which is the help of every command.
set -euo pipefail

drillctl=$1
# help [COMMAND...]: a command's help, as text that roff leaves as it is.
help() {
    local option=--help
    [ $# -gt 0 ] || option=--help-hidden
    echo .nf
    COLUMNS=72 "$drillctl" "$@" "$option" | sed 's/\\/\\e/g; s/-/\\-/g; s/^/\\\&/'
    echo .fi
}

cat <<END
.TH DRILLCTL 1 "" "recovery-drills $("$drillctl" --version)"
.SH NAME
drillctl \- run a recovery runbook on a sandbox that cannot reach production
.SH DESCRIPTION
END
help
echo .SH COMMANDS
"$drillctl" --experimental-dump-help |
    jq -r 'def paths: .commandName as $name | $name, "\($name) \(.subcommands[]? | paths)"; .command.subcommands[] | paths' |
    while read -r -a command; do
        [ "${command[0]}" != help ] || continue
        echo ".SS drillctl ${command[*]}"
        help "${command[@]}"
    done
printf '%s\n' '.SH SEE ALSO' 'The pages in share/recovery\-drills/docs below the prefix, first README.md.'
