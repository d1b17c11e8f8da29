# shellcheck shell=bash disable=SC2154
# Sends the real backups that the manifests name to the VM, for one command. Part of session.sh; guest/backups.py is
# the other side, and Sources/ManifestRuntime/Backups has the same rules for the folder and for a pattern.

# newest_match PATTERN: prints the newest regular file below the current folder that matches. find follows no link.
newest_match() {
    local slashes=${1//[!\/]/} file newest=''
    find . -mindepth $((${#slashes} + 1)) -maxdepth $((${#slashes} + 1)) -type f -path "./$1" ! -path '*/.*' -print0 \
        >"$scratch/matches" || return
    while IFS= read -r -d '' file; do
        if [ -z "$newest" ] || [ "$file" -nt "$newest" ]; then newest=$file; fi
    done <"$scratch/matches"
    [ -z "$newest" ] || printf '%s\0' "$newest"
}

# send_backups KIND COMMAND...: does nothing for a command that runs no drill, or if no folder is named.
send_backups() {
    local folder output pattern guest=(python3 -B "$vm_folder/guest/backups.py")
    case "${*:2} " in 'run '* | 'mutate '* | 'gameday '* | 'drill '* | 'soak '* | 'gate '*'--run '*) ;; *) return 0 ;; esac
    folder=$(git -C "$project" config --type=path --get drills.backups) || return 0
    case $folder in /*) ;; *) die "drills.backups=$folder is not an absolute path" ;; esac
    folder=$(cd "$folder" && here) || die "drills.backups names no folder that you can read"
    case ${folder%/}/ in "$project"/*) die "drills.backups=$folder is in the repository" ;; esac
    case $project/ in "${folder%/}"/*) die "drills.backups=$folder is above the repository" ;; esac
    output=$(git -C "$project" config --type=bool --get drills.backupOutput) || output=false

    vm_pipe /dev/null "$scratch/patterns" "${guest[@]}" patterns "$project" || die "cannot read the manifests in the VM"
    (cd "$folder" && while IFS= read -r -d '' pattern; do newest_match "$pattern" || exit; done) \
        <"$scratch/patterns" >"$scratch/backups" || die "cannot read $folder; see the error above"
    # An empty archive is all zeros.
    head -c 10240 /dev/zero >"$scratch/backups.tar"
    if [ -s "$scratch/backups" ]; then
        say "copying real backups to the VM, for this command: $(tr '\0' ' ' <"$scratch/backups")"
        tar -cf "$scratch/backups.tar" --no-xattrs -C "$folder" --null -T "$scratch/backups" || die "cannot pack the files of $folder"
    fi
    vm_pipe "$scratch/backups.tar" "$scratch/reply" "${guest[@]}" receive "$job_id" "$output" ||
        die "the VM could not receive the backups; see the error above"
    rm "$scratch/backups.tar"
}
