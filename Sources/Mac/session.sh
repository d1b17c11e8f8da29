# shellcheck shell=bash disable=SC2154
# One command's way through the VM: start the VM, send the repositories, run the command, fetch what it wrote.
# The caller sets `program`, the name for messages, `scripts`, this folder, and `subcommand`, that of drillctl.
#
# All that runs on the Mac is written for bash 3.2 and BSD tools. That bash takes an empty array for an unset variable,
# so there is no `set -u`.
: "${program:?}" "${scripts:?}"

# shellcheck disable=SC2034
checkout=${scripts%/Sources/Mac}
vm_name=recovery-drills
# Relative to the home of the VM's user, where every command starts.
vm_folder=.recovery-drills
agent=(python3 -B "$vm_folder/guest/agent.py")
caches=$HOME/Library/Caches/recovery-drills
lock=$caches/vm.lock
project='' holds_tunnel=''
# Otherwise tar adds a `._` file for each file that has extended attributes.
export COPYFILE_DISABLE=1
unset CDPATH GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE

say() { printf '%s: %s\n' "$program" "$*" >&2 || true; }
die() { say "error: $*"; exit 2; }
# The current folder as git spells it. bash's own pwd keeps the upper and lower case in which the user typed it.
here() { /bin/pwd -P; }
# any_exists PATTERN: whether the shell found a file for it.
any_exists() { [ -e "$1" ]; }

for part in tree history repositories key backups tunnel watch forward; do
    # shellcheck source=/dev/null
    . "$scripts/$part.sh"
done

# Loads lima.sh or multipass.sh. Each defines `vm_stop_command`, and:
#   vm_state                   prints `Running`, another state, or nothing if there is no VM
#   vm_create, vm_start
#   vm_size cpus|memory        prints the VM's cores, or its memory in GiB
#   vm_resize cpus|memory N    changes that, while the VM is stopped
#   vm_run COMMAND...          runs a command with this process's input, output and terminal
#   vm_pipe IN OUT COMMAND...  runs a command whose input and output are these files of the Mac
#   vm_allow_ssh               sets `vm_ssh` to the arguments with which ssh, started in `caches`, reaches the VM
choose_vm_manager() {
    case ${DRILL_VM-} in
        lima) command -v limactl >/dev/null || die "DRILL_VM=lima, but there is no limactl on PATH: brew install lima" ;;
        multipass) command -v multipass >/dev/null || die "DRILL_VM=multipass, but there is no multipass on PATH" ;;
        '')
            if command -v limactl >/dev/null; then
                DRILL_VM=lima
            elif command -v multipass >/dev/null; then
                DRILL_VM=multipass
            else
                die "drills run in a Linux VM, and neither limactl nor multipass is on PATH: brew install lima"
            fi
            ;;
        *) die "DRILL_VM='$DRILL_VM' is neither lima nor multipass" ;;
    esac
    # shellcheck source=Sources/Mac/lima.sh
    . "$scripts/$DRILL_VM.sh"
}

read_settings() {
    local name ipv4='^([0-9]{1,3}\.){3}[0-9]{1,3}$'
    for name in DRILL_VM_CPUS DRILL_VM_MEMORY; do
        case ${!name} in 0* | *[!0-9]*) die "$name='${!name}' is not a whole number above 0" ;; esac
    done
    vm_cpus=${DRILL_VM_CPUS:-4} vm_memory=${DRILL_VM_MEMORY:-8} vm_disk=60 vm_dns=${DRILL_VM_DNS:-9.9.9.9}
    [[ $vm_dns =~ $ipv4 ]] || die "DRILL_VM_DNS='$vm_dns' is not an IPv4 address"
    [ -z "${DRILL_KEY-}" ] || [ "$subcommand" = init ] || { [ -f "$DRILL_KEY" ] && [ -r "$DRILL_KEY" ]; } ||
        die "DRILL_KEY=$DRILL_KEY is not a file that you can read"
}

# Commands run side by side, but only one at a time may start the VM or copy files.
take_lock() {
    local holder told=''
    mkdir -p "$caches"
    until ln -s $$ "$lock" 2>/dev/null; do
        [ -w "$caches" ] || die "cannot write to $caches"
        holder=$(readlink "$lock") || continue
        # Ctrl-C may have cut release_lock short.
        [ "$holder" != $$ ] || return 0
        if kill -0 "$holder" 2>/dev/null; then
            [ "$told" = "$holder" ] || say "waiting for process $holder to start the VM or copy files (it holds $lock)"
            told=$holder
            sleep 1
        else
            rm -f "$lock"
        fi
    done
}

release_lock() { [ "$(readlink "$lock")" != $$ ] || rm -f "$lock"; }

exit_on_signals() {
    trap 'exit 129' HUP
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

# end_session STATUS: a calling script stops at Ctrl-C only if this one dies of the signal.
end_session() {
    close_ports
    release_lock
    rm -rf "$scratch"
    [ "$1" = 130 ] || return 0
    trap - INT
    kill -INT $$
}

# ask STEP IN OUT ARGUMENT...: runs a step of guest/agent.py.
ask() {
    local step=$1 in=$2 out=$3
    shift 3
    vm_pipe "$in" "$out" "${agent[@]}" "$step" "$@" ||
        die "the step '$step' failed in the VM $vm_name; see the error above. The VM's data is kept for the next command"
}

# pack FOLDER: writes FOLDER.tar.
pack() { tar -cf "$1.tar" --no-xattrs -C "$1" . || die "cannot write $1.tar: is the disk full?"; }

# fit_vm STATE SETTING VARIABLE: gives the VM the cpus or the memory that the variable asks for, if it is set.
fit_vm() {
    local state=$1 setting=$2 name=$3 size
    [ -n "${!name}" ] || return 0
    size=$(vm_size "$setting") || die "$DRILL_VM cannot read the $setting of the VM $vm_name"
    [ "$size" != "${!name}" ] || return 0
    # Stopping it here would end the labs and commands that run in it.
    [ "$state" = Stopped ] ||
        die "$name=${!name}, but the VM $vm_name has $size, and only a stopped VM can be resized." \
            "When no lab is needed, run \`$vm_stop_command\`, and then this command again"
    say "changing the $setting of the VM $vm_name from $size to $name=${!name}"
    vm_resize "$setting" "${!name}" </dev/null >&2 || die "$DRILL_VM could not resize the VM $vm_name; see the error above"
}

# guest/provision.sh leaves this file when it has changed the kernel's options.
restart_if_asked() {
    vm_run test -e /run/recovery-drills-restart </dev/null >/dev/null 2>&1 || return 0
    say "restarting the VM $vm_name, to finish its set-up"
    { $vm_stop_command && vm_start; } </dev/null >&2 || die "$DRILL_VM could not restart the VM $vm_name; see the error above"
}

# open_session FOLDER: starts the VM and sends it the repository that holds FOLDER, with all that it names.
open_session() {
    local state found top
    top=$(top_of "$1") || exit 2
    refuse_inner_project "$top" "$1"
    # The project of a clone is known only when the VM has read that file.
    if [ -n "${DRILL_ROOT-}" ] || [ ! -f "$top/.gate/project.yml" ]; then set_project "$top"; fi
    read_settings

    scratch=${TMPDIR:-/tmp}
    scratch=$(mktemp -d "${scratch%/}/drill-vm.XXXXXX")
    trap 'end_session $?' EXIT
    exit_on_signals
    # The reader of this output may end first, and the evidence must still come back.
    trap : PIPE
    caffeinate -i -s -w $$ </dev/null >/dev/null 2>&1 &

    take_lock
    state=$(vm_state) || exit 2
    found=$state
    if [ -z "$state" ]; then
        say "creating the VM $vm_name with $DRILL_VM: $vm_cpus cores, $vm_memory GiB of memory, up to $vm_disk GiB of disk"
        vm_create </dev/null >&2 || die "$DRILL_VM could not create the VM $vm_name; see the error above"
        state=$(vm_state) || exit 2
    else
        fit_vm "$state" cpus DRILL_VM_CPUS
        fit_vm "$state" memory DRILL_VM_MEMORY
    fi
    if [ "$state" != Running ]; then
        say "starting the VM $vm_name"
        vm_start </dev/null >&2 || die "$DRILL_VM could not start the VM $vm_name, which was $state; see the error above"
    fi

    tar -cf "$scratch/guest.tar" --no-xattrs -C "$scripts" guest || die "cannot pack $scripts/guest"
    vm_pipe "$scratch/guest.tar" "$scratch/reply" \
        sh -c 'mkdir -p -m 700 "$1" && tar -xmf - -C "$1" && shift && exec "$@"' sh "$vm_folder" \
        "${agent[@]}" prepare "$vm_dns" "$(date +%s)" || die "the VM $vm_name could not be set up; see the error above"
    # A VM that was already running may have a lab in it.
    [ "$found" = Running ] || restart_if_asked
    send_repository "$top"
    [ -n "$project" ] || set_project "$top"
}

# write_job FOLDER KIND ARGUMENT...: describes a command for the agent. Of the environment, only the drills' settings go.
write_job() {
    local job=$1 name folder
    shift
    mkdir "$job"
    folder=$(here)
    is_sent "$(git rev-parse --show-toplevel 2>/dev/null)" || folder=$project
    printf '%s\0' "$project" "$folder" "$@" >"$job/command"
    for name in FILTER CASES STALE BAD_NIGHT KEEP RUNS KILLS SEED TRACE NEW CLUSTER_RECOVERY NO_COLOR ${!DRILL_*}; do
        case $name in
            DRILL_VM | DRILL_VM_* | DRILL_CACHE | DRILL_RUNS | DRILL_KEY) ;;
            DRILL_ROOT) printf '%s\0' "$name=$project" ;;
            DRILL_EVIDENCE) printf '%s\0' "$name=$project/$evidence" ;;
            *) [ -z "${!name}" ] || printf '%s\0' "$name=${!name}" ;;
        esac
    done >"$job/environment"
    [ ! -f "$key_file" ] || (umask 077 && cat "$key_file" >"$job/key")
    [ "$subcommand" != forward ] || busy_ports >"$job/busy-ports" || die "netstat cannot list the ports of this Mac"
    pack "$job"
}

# Does what Ctrl-C does. ssh passes on no signals, so this takes a second connection.
interrupt_job() {
    vm_run "${agent[@]}" interrupt "$job_id" </dev/null >&2 || say "the command in the VM could not be interrupted"
}

# pass_signal STATUS
pass_signal() {
    signalled=$1
    interrupt_job
}

run_job() {
    if [ "$subcommand" = forward ]; then
        vm_run "${agent[@]}" run "$job_id" | relay_forward
    else
        vm_run "${agent[@]}" run "$job_id"
    fi
}

# run_in_vm KIND ARGUMENT...: runs a command, fetches what it wrote, and exits with its status.
run_in_vm() {
    local connection sender='' top status=0
    job_id=${scratch##*.} signalled='' conflicts=0
    case $subcommand in watch | forward) hold_tunnel ;; esac
    # These download nothing, and must work even if ssh does not.
    case $subcommand in down | list | reap | release | doctor) ;; *) offer_mirrors ;; esac
    write_job "$scratch/job" "$@"
    ask stage "$scratch/job.tar" "$scratch/reply" "$job_id"
    release_lock
    send_backups "$@"

    trap 'pass_signal 129' HUP
    trap 'pass_signal 130' INT
    trap 'pass_signal 143' TERM
    # The connection runs in the background, because bash runs no trap while it waits for a command in the foreground.
    if [ -t 0 ] && [ -t 1 ] && [ "$subcommand" != forward ]; then
        # The VM gets a terminal, and Ctrl-C reaches it as a key.
        run_job <&0 &
    else
        # In a process group of its own it survives Ctrl-C and shows the teardown, but it may not read the terminal.
        [ ! -t 0 ] || exec </dev/null
        set -m
        run_job <&0 &
        set +m
    fi
    connection=$!
    if [ "$subcommand" = watch ]; then
        # This shell must do nothing but wait: bash can lose a Ctrl-C that comes while it starts other programs.
        follow_saves $connection &
        sender=$!
    fi
    wait $connection || status=$?
    # A trap ends `wait` early.
    while [ -n "$signalled" ] && kill -0 $connection 2>/dev/null; do wait $connection || true; done
    exit_on_signals
    [ -z "$sender" ] || wait "$sender" || true

    close_ports
    ask finish /dev/null "$scratch/reply" "$job_id"
    take_lock
    for top in "${repositories[@]}"; do fetch_changes "$top"; done
    release_lock
    [ "$subcommand" != gate ] || prepare_push || die "the evidence is committed, but \`git push\` may not send it"
    [ "$status" = 0 ] || [ -n "$signalled" ] || name_unseen_files "$@" "${CLUSTER_RECOVERY-}"
    [ "$status" != 0 ] || [ "$conflicts" = 0 ] || status=2
    exit "${signalled:-$status}"
}

# name_unseen_files ARGUMENT...: explains a "no such file" from the VM about a file that the user can see.
name_unseen_files() {
    local word file
    for word in "$@"; do
        word=${word#*=}
        [ -f "$word" ] || continue
        file=$(cd "$(dirname -- "$word")" && here)/${word##*/}
        grep -Fx -- "$file" "$scratch/sent" >/dev/null ||
            say "the VM does not see $word: it gets only the files of $project and its clones that git does not ignore"
    done
}
