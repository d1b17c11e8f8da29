# shellcheck shell=bash disable=SC2154
# Sends each save to the VM while `drillctl watch` runs there. Part of session.sh.

# note_files TOP: comes before a repository is sent, so that a save during that time is not missed.
note_files() { perl "$scripts/saves.pl" note "$scratch" "$1" || die "cannot read the files of $1; see the error above"; }

# follow_saves PROCESS: sends saves until it or this command has ended. What could not be sent is tried again.
follow_saves() {
    local failures=0
    while kill -0 $$ 2>/dev/null && kill -0 "$1" 2>/dev/null; do
        if send_next_save 2>"$scratch/save.log" </dev/null; then
            [ $failures -lt 3 ] || say "saves reach the VM again"$'\r'
            failures=0
        else
            # One failure is usual, when an editor removes a file that was just listed.
            failures=$((failures + 1))
            # ssh has made the terminal raw, so a line needs its carriage return.
            [ $failures != 3 ] || say "saves do not reach the VM; trying again: $(tail -n 1 "$scratch/save.log")"$'\r'
            [ $failures -lt 3 ] || sleep 1 || true
        fi
        release_lock || true
    done
}

# Waits up to a second for a save, and sends it in one round trip.
send_next_save() {
    local save=$scratch/save
    rm -rf "$save"
    perl "$scripts/saves.pl" next "$scratch" "${repositories[@]}" || return
    [ -d "$save" ] || return 0
    take_lock
    printf '%s\0' "${repositories[@]}" >"$save/repositories"
    [ ! -s "$save/written" ] || tar -cf "$save/files.tar" --no-xattrs -C / --null -T "$save/written" || return
    tar -cf "$save.tar" --no-xattrs -C "$save" . && tunnel -- "${agent[*]} save" <"$save.tar" &&
        mv "$scratch/stamps.new" "$scratch/stamps"
}
