# shellcheck shell=bash disable=SC2154
# Sends the real backups that the manifests name to the VM, for one command. Part of session.sh; guest/backups.py is
# the other side, and Sources/Lab/DrillLab/Backups has the same rules for the folder and for a pattern.

# matches TYPE PATTERN: lists the files (f) or the folders (d) below the current one that match. find follows no link.
matches() {
    local slashes=${2//[!\/]/}
    find . -mindepth $((${#slashes} + 1)) -maxdepth $((${#slashes} + 1)) -type "$1" -path "./$2" ! -path '*/.*' -print0
}

# newest_match PATTERN: prints the newest regular file that matches, or else the folder that has the newest file.
newest_match() {
    local match file newest='' newest_file=''
    matches f "$1" >"$scratch/matches" || return
    [ -s "$scratch/matches" ] || matches d "$1" >"$scratch/matches" || return
    while IFS= read -r -d '' match; do
        # A folder with a socket or a pipe does not count.
        [ -z "$(find "$match" ! -type f ! -type d ! -type l)" ] || continue
        find "$match" -type f -print0 >"$scratch/match-files" || return
        while IFS= read -r -d '' file; do
            if [ -z "$newest" ] || [ "$file" -nt "$newest_file" ]; then
                newest=$match
                newest_file=$file
            fi
        done <"$scratch/match-files"
    done <"$scratch/matches"
    [ -z "$newest" ] || printf '%s\0' "$newest"
}

# send_backups KIND COMMAND...: does nothing for a command that runs no drill, or if no folder is named.
send_backups() {
    local folder output pattern guest=(python3 -B "$vm_folder/guest/backups.py")
    case "${*:2} " in
    'run '* | 'mutate '* | 'gameday '* | 'drill '* | 'soak '* | 'gate '*'--run '* | 'apply '*'--after'[\ =]*) ;;
    *) return 0 ;;
    esac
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
