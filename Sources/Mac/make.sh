#!/bin/bash
# make.sh 'VARIABLE...' GOAL...: runs make in the VM. The variables are those of make's command line, whose values make
# has put into the environment.
# shellcheck disable=SC2154 # session.sh sets these variables.
set -eo pipefail

program='make' subcommand=''
scripts=$(CDPATH='' cd "$(dirname "$0")" && pwd -P)
# shellcheck source=Sources/Mac/session.sh
. "$scripts/session.sh"

[ $# -ge 2 ] || die "usage: make.sh 'VARIABLE...' GOAL..."
variables=$1
shift

# A program that is built in the VM cannot run on the Mac.
link_checkout() {
    local prefix=${PREFIX:-/usr/local}
    prefix=${DESTDIR-}${prefix/#\~/$HOME}
    {
        mkdir -p "$prefix/bin" "$prefix/share/recovery-drills" &&
            ln -sf "$scripts/drillctl" "$prefix/bin/drillctl" && ln -sf "$scripts/drillctl" "$prefix/bin/drill-gate" &&
            ln -sf "$checkout/Ansible" "$checkout/Examples" "$checkout/docs" "$prefix/share/recovery-drills"
    } || die "cannot write to $prefix: name a folder of your own, as in make install PREFIX=~/.local"
    say "linked $prefix/bin/drillctl to this checkout, which must stay where it is"
}

goals=()
for goal in "$@"; do
    if [ "$goal" = install ]; then
        link_checkout
    else
        goals+=("$goal")
    fi
done
[ ${#goals[@]} != 0 ] || exit 0

assignments=()
for name in $variables; do
    case $name in
        # These reach the VM by the environment, or are about the Mac.
        DRILL_* | *[!A-Za-z0-9_]*) ;;
        # The make in the VM expands the value once more.
        *) assignments+=("$name=$(printf '%s\n' "${!name}" | sed 's/\$/$$/g')") ;;
    esac
done

choose_vm_manager
case ${goals[*]} in
    down | clean)
        state=$(vm_state) || exit 2
        [ -n "$state" ] || { say "there is no VM, so there is nothing to do"; exit 0; }
        ;;
esac
open_session "$checkout"
run_in_vm make "${goals[@]}" "${assignments[@]}"
