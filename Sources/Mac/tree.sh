# shellcheck shell=bash disable=SC2154
# The Mac's side of copying a repository to the VM and back; guest/tree.py is the other. Part of session.sh.
# Lists of paths end each path with a NUL, and paths are relative to the repository's top.

# list_files [PREFIX]: lists what git tracks or would add here, and the same in each submodule and nested repository.
list_files() {
    local path
    git ls-files -z --cached --others --exclude-standard | while IFS= read -r -d '' path; do
        path=${path%/}
        if [ -L "$path" ] || [ -f "$path" ]; then
            printf '%s\0' "$1$path"
        elif [ -e "$path/.git" ]; then
            # The VM's copy has no history of a submodule, so it cannot tell by itself that one was edited.
            [ -n "$1" ] || [ -z "$(git --no-optional-locks status --porcelain -- "$path")" ] ||
                printf '%s\0' "$path" >>"$offer/edited-submodules"
            (cd "./$path" && list_files "$1$path/") || exit 1
        fi
    done
}

# write_offer [PATH...]: describes the current folder's repository in `offer`, with these paths even if git ignores them.
write_offer() {
    local path
    list_files >"$offer.list" || return
    for path in "$@"; do
        # launchd's job writes that log on the Mac.
        [ ! -e "$path" ] || find "./$path" \( -type f -o -type l \) ! -name gameday.log ! -name .DS_Store -print0 || return
    done >>"$offer.list"
    while IFS= read -r -d '' path; do
        path=${path#./}
        printf '%s\n' "$PWD/$path"
        if [ -L "$path" ]; then
            printf '%s\0' "$path" "$(readlink "./$path")" >&4
        else
            printf './%s\0' "$path" >&3
            [ ! -x "$path" ] || printf '%s\0' "$path" >&5
        fi
    done <"$offer.list" >"$offer.paths" 3>"$offer/files" 4>"$offer/links" 5>"$offer/programs"
    [ ! -s "$offer/files" ] || xargs -0 shasum -a 256 <"$offer/files" >"$offer/digests"
}

# send_tree FOLDER VM_FOLDER [PATH...]: brings the VM's copy of a repository up to date. Only what differs is sent.
# The reply lists what the repository names outside itself.
send_tree() {
    local root=$1 copy=$2 offer=$scratch/offer update=$scratch/update known
    shift 2
    rm -rf "$offer" "$update"
    mkdir "$offer" "$update"
    (cd "$root" && write_offer "$@") || die "cannot read the files of the git repository $root; see the error above"
    if [ "$root" = "$copy" ]; then
        cat "$offer.paths" >>"$scratch/sent"
        list_worktrees "$root" >"$offer/worktrees"
    fi
    pack "$offer"
    ask compare "$offer.tar" "$scratch/reply" "$copy"

    { IFS= read -r -d '' known && cat >"$scratch/wanted"; } <"$scratch/reply" || die "the VM's answer was cut off"
    (cd "$root" && write_history "$update" "$known") || die "cannot read the history of $root; see the error above"
    [ ! -s "$scratch/wanted" ] || (cd "$root" && tar -cf "$update/files.tar" --no-xattrs --null -T "$scratch/wanted") ||
        die "cannot pack the files of $root; see the error above"
    pack "$update"
    ask receive "$update.tar" "$scratch/reply" "$copy"
}

# fingerprint FILE: prints what guest/tree.py's function of this name returns.
fingerprint() {
    if [ -L "$1" ]; then
        printf 'link:%s\n' "$(readlink "$1")"
    elif [ -f "$1" ]; then
        shasum -a 256 <"$1" | cut -d ' ' -f 1
    elif [ -e "$1" ]; then
        echo other
    fi
}

# name_beside FILE: prints an unused name for the VM's version of a file.
name_beside() {
    local name=$1.from-vm number=1
    while [ -e "$name" ] || [ -L "$name" ]; do
        number=$((number + 1))
        name=$1.from-vm-$number
    done
    printf '%s\n' "$name"
}

# apply_change ROOT PATH BEFORE AFTER: takes over one file from `incoming`, unless the Mac's is no longer as BEFORE.
apply_change() {
    local file=$1/$2 before=$3 after=$4 now
    case /$2/ in //* | */../* | */.[Gg][Ii][Tt]/*) die "the VM sent '$2', which is not a file of the working tree" ;; esac
    now=$(fingerprint "$file")
    [ "$now" != "$after" ] || return 0
    if [ -z "$after" ]; then
        [ "$now" != "$before" ] || rm "$file"
        return
    fi
    if [ -n "$now" ] && [ "$now" != "$before" ]; then
        file=$(name_beside "$file")
        say "the command wrote $2, but your copy has changed in the meantime. Yours is kept; the command's version is $file"
        conflicts=$((conflicts + 1))
    fi
    # mv would follow a link to a folder, such as evidence/latest.
    [ ! -L "$file" ] || rm "$file"
    { [ -d "${file%/*}" ] || mkdir -p "${file%/*}"; } && mv -f "$incoming/files/$2" "$file"
}

# fetch_changes FOLDER: brings back what commands wrote to the VM's copy. The VM offers it until this has succeeded.
fetch_changes() {
    local incoming=$scratch/incoming path before after
    ask collect /dev/null "$incoming.tar" "$1"
    [ -s "$incoming.tar" ] || return 0
    rm -rf "$incoming"
    mkdir "$incoming"
    tar -xmf "$incoming.tar" -C "$incoming" || die "cannot unpack what the VM sent; the next command tries again"
    # Files that are taken over but not confirmed would look like edits of the user's.
    trap '' HUP INT TERM
    while IFS= read -r -d '' path && IFS= read -r -d '' before && IFS= read -r -d '' after; do
        apply_change "$1" "$path" "$before" "$after" || die "cannot write $1/$path; the next command tries again"
    done <"$incoming/changes"
    [ ! -f "$incoming/evidence.bundle" ] || take_evidence "$1" "$incoming/evidence.bundle" ||
        die "cannot update the branch drill-evidence (see the error above); the next command tries again"
    ask confirm /dev/null "$scratch/reply" "$1"
    exit_on_signals
}
