#!/bin/bash
# The bash program that runs for a whole section and sources the blocks of its steps.
#
# It reads one command per line from standard input (`agent|human EXPECTED,… NAME`) and sources `NAME` from its own
# folder. It ends each step with a mark on standard output, standard error and the terminal, so that each step's
# output can be separated exactly.
#
# Why it is written this way:
# - The block's file is padded with empty lines, so that its line numbers are the Markdown file's, and it has that
#   file's name: bash's own messages then name the right line.
# - Blocks are sourced at top level, because `declare` in a function would make their variables local.
# - `set -e` really stays on, so that a `set +e` in the block, and a command substitution (in which bash drops
#   errexit), keep their usual meaning. The ERR trap only notes the line.
# - After an expected status the ERR trap switches errexit off, which is the only way for the shell to survive. A
#   DEBUG trap switches it on again before the next command of the same (sub)shell.
# - A failure ends the shell, as it would end a script. What is then on the pipes belongs to the failed step.
# - A block that `return`, `break` or `continue` leaves early has not been followed. This shows because the last line,
#   which the harness adds, is never reached. The loop around `source` runs once and is there for `break` and
#   `continue` to leave, instead of the driver's own loop.
# - A step's prelude may switch errexit off and replace the ERR trap; both are put back after the step. It may clear
#   `__drill_alone`, after which processes may stay until the section ends.
# - The driver looks for processes left behind only if bash has a pid namespace to itself. A connection that ssh keeps
#   open for the next command (ControlPersist) may stay: it is the operator's tool and not the block's work.
#
# The assignments of nothing, the trap that expands at once, the loop that runs once and `source` are all meant.
# shellcheck disable=SC1007,SC2064,SC2043,SC1090

exec 15</dev/null 16<> <(:) 17<&0 18>&1 19>&2 20<&9 9<&- </dev/null >/dev/null 2>&1
__drill_folder=${BASH_SOURCE%/*}
__drill_file= __drill_expected= __drill_lenient= __drill_left=() __drill_debug=:

# Notes the line $1 if only pipefail has failed its pipeline, whose statuses are $2.
__drill_piped() {
    [[ ! -o pipefail || $2 != *[1-9]*" 0" ]] || printf '%s\n' "$1" >|"$__drill_folder/.piped"
}

# Notes the line of the statement that begins, so that a timeout can name it.
__drill_begins() { printf '%s\n' "$1" >|"$__drill_folder/.running"; }

# Notes an unexpected failure as "status line depth"; line 0 stands for "not in this block".
__drill_failed() {
    __drill_piped "$2" "$3"
    [[ -n $__drill_lenient || $- == *e* ]] || return 0
    if [[ " $__drill_expected " == *" $1 "* ]]; then
        set +e
        __drill_lenient=yes
        trap "(( BASH_SUBSHELL != $BASH_SUBSHELL )) ||
            { __drill_lenient=; trap \"\$__drill_debug\" DEBUG; set -e; }; $__drill_debug" DEBUG
    else
        local i line=0
        for (( i = ${#BASH_SOURCE[@]} - 1; i > 0; i-- )); do
            [[ ${BASH_SOURCE[i]} != "$__drill_file" ]] || line=${BASH_LINENO[i - 1]}
        done
        [[ ${BASH_SOURCE[1]} != "$__drill_file" ]] || line=$2
        printf '%s %s %s\n' "$1" "$line" "$BASH_SUBSHELL" >>"$__drill_folder/.failed"
        [[ -z $__drill_lenient ]] || builtin exit "$1"
    fi
}

# Notes with what status and where the shell ended; the first note is the truest.
__drill_ended() {
    [[ -e $__drill_folder/.exit ]] || printf '%s %s\n' "$1" "$2" >"$__drill_folder/.exit"
}

# The builtin, and the line on which a block called it, which no trap would tell.
exit() {
    local status=$?
    (( BASH_SUBSHELL )) || __drill_ended "${1-$status}" "${BASH_LINENO[0]}"
    builtin exit "${1-$status}"
}

# The last line of each block: it was come to, with the status of what was before it. The
# "no" of a question, as in a false `[ ] &&`, does not count; `StatementWatch` knows those.
__drill_asked() { return 1; }
__drill_come() {
    local status=$?
    __drill_whole=yes
    if [[ $- == *e* && " $__drill_expected " != *" $status "* ]] && __drill_asked "$status"; then status=0; fi
    __drill_status=$status
}

# Fills __drill_left with what else lives in this pid namespace: "pid command line". A dead
# one counts no more; a living one may have no command line, in the middle of its exec.
__drill_look() {
    local - IFS=' ' pid stat words
    set +f
    __drill_left=()
    for pid in /proc/[0-9]*; do
        pid=${pid#/proc/}
        (( pid != 1 && pid != $$ )) || continue
        stat= words=()
        IFS= read -r -d '' stat <"/proc/$pid/stat" || :
        [[ -n $stat && ${stat##*) } != [ZX]* ]] || continue
        mapfile -d '' -t words <"/proc/$pid/cmdline" || :
        stat=${stat%)*}
        [[ ${stat#*(} != ssh || ${words[0]-} != "ssh: "*" [mux]"* ]] || continue
        [[ -n ${words[*]} ]] || words=("${stat#*(}")
        __drill_left+=("$pid ${words[*]}")
    done
}

# Gives what is ending a second, then names what stayed in .left and ends it. Two looks in a
# row must find nothing: one that forks and ends can slip through a single one.
__drill_sweep() {
    local tries clean=0 entry
    for (( tries = 0; tries < 50; tries++ )); do
        __drill_look
        if (( ${#__drill_left[@]} )); then
            clean=0
            read -r -t 0.02 -u 16 || :
        else
            (( ++clean < 2 )) || return 0
        fi
    done
    for entry in "${__drill_left[@]}"; do printf '%s\n' "${entry//$'\n'/ }"; done >"$__drill_folder/.left"
    for (( tries = 0; tries < 250 && ${#__drill_left[@]}; tries++ )); do
        for entry in "${__drill_left[@]}"; do kill -KILL "${entry%% *}" || :; done
        read -r -t 0.02 -u 16 || :
        __drill_look
    done
}

__drill_mark() {
    printf '\036%s:%s\036' "$__drill_nonce" "$1" >&20
    printf '\036%s:%s\036' "$__drill_nonce" "$1" >&19
    printf '\036%s:%s\036' "$__drill_nonce" "$1" >&18
}

IFS= read -r -u 17 __drill_nonce || builtin exit
__drill_alone=
if [[ $$ == 1 || $PPID == 1 && $(</proc/1/comm) == bwrap ]]; then __drill_alone=yes; fi
set -uET -o pipefail
shopt -s expand_aliases
trap '__drill_failed $? $LINENO "${PIPESTATUS[*]}"' ERR
trap '__drill_ended $? 0' EXIT
__drill_mark 0
while IFS=' ' read -r -u 17 __drill_role __drill_expected __drill_file; do
    __drill_expected=${__drill_expected//,/ }
    __drill_file=$__drill_folder/$__drill_file
    __drill_in=15 __drill_out=18 __drill_err=19
    if [[ $__drill_role == human ]]; then __drill_in=20 __drill_out=20 __drill_err=20; fi
    if ! /usr/bin/env BASHOPTS="$BASHOPTS" /bin/bash --norc -n "$__drill_file" 2>&"$__drill_err"; then
        : >"$__drill_folder/.syntax"
        __drill_mark 2
        continue
    fi
    __drill_whole= __drill_status=0
    set -e
    for __drill_once in 1; do
        source "$__drill_file" <&"$__drill_in" >&"$__drill_out" 2>&"$__drill_err" \
            15<&- 16<&- 17<&- 18>&- 19>&- 20<&-
    done
    { set +ex; trap - DEBUG; trap '__drill_failed $? $LINENO "${PIPESTATUS[*]}"' ERR; } 2>/dev/null
    set -uET -o pipefail
    __drill_lenient= __drill_last= __drill_debug=:
    [[ -n $__drill_whole ]] || : >"$__drill_folder/.broken"
    [[ -z $__drill_alone ]] || __drill_sweep
    __drill_mark "$__drill_status"
done
for __drill_job in $(jobs -p); do kill "$__drill_job" || :; done
