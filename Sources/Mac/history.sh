# shellcheck shell=bash disable=SC2154
# What git in the VM is told, and the way of the evidence branch back; guest/history.py is the other side.
# Part of session.sh.

# list_worktrees TOP: prints a repository's worktrees, the main one first. Those of a bare repository are left out.
list_worktrees() {
    local path is_first=yes
    while IFS= read -r path; do
        if [ -e "$path/.git" ]; then printf '%s\n' "$path"; elif [ -n "$is_first" ]; then return 0; fi
        is_first=''
    done <<<"$(git -C "$1" worktree list --porcelain | sed -n 's/^worktree //p')"
}

# Prints git's settings for remotes and line endings. A URL loses what may be a credential.
# The address for a remote helper, as in `ext::COMMAND`, can be any text, so it stays here.
list_settings() {
    { git config --get-regexp '^(remote\..*\.(url|fetch)|core\.(autocrlf|eol))$' || true; } |
        sed -E -e '/^[^ ]* [A-Za-z0-9+.-]*::/d' -e '/ ssh:\/\/[^:@]*@/!s|://.*@|://|' -e 's|(://[^?#]*)[?#].*|\1|'
}

# write_history FOLDER KNOWN: writes those settings, branches, tags and the commits that the VM lacks, given the tips that it has.
# The stash, the hooks and other settings stay on the Mac: they may hold ignored files and credentials.
write_history() {
    local shallow
    git for-each-ref --format='%(objectname) %(refname) %(symref)' refs/heads refs/remotes refs/tags >"$1/refs" || return
    list_settings >"$1/settings" || return
    git rev-parse --quiet --verify HEAD >"$1/commit" || true
    git symbolic-ref --quiet HEAD >"$1/branch" || true
    if [ -s "$1/commit" ]; then
        git ls-files -z -v -- . ':(exclude,attr:!filter)' >"$1/filtered" || return
        [ ! -s "$1/filtered" ] || git --no-optional-locks diff --name-only --no-renames -z HEAD -- >"$1/edited" || return
    fi
    shallow=$(git rev-parse --git-path shallow)
    [ ! -f "$shallow" ] || cp "$shallow" "$1/shallow"
    {
        cut -d ' ' -f 1 "$1/refs" "$1/commit"
        printf %s "$2" | git cat-file --batch-check | awk '$2 != "missing" { print "^" $1 }'
    } | git pack-objects --quiet --revs --stdout >"$1/history.pack"
}

# take_evidence TOP BUNDLE: adds the bundle's commits to the evidence branch, which may have moved meanwhile.
take_evidence() (
    branch=refs/heads/drill-evidence
    cd "$1" && new=$(git bundle unbundle "$2" "$branch" | cut -d ' ' -f 1) || exit
    if old=$(git rev-parse --quiet --verify "$branch") && ! git merge-base --is-ancestor "$old" "$new"; then
        # The gate reads every signed commit in the branch's history, so a merge needs no signature.
        new=$(git -c user.name=drillctl -c user.email=drillctl@localhost commit-tree -p "$new" -p "$old" \
            -m 'Join the evidence of the Mac and its VM' "$new^{tree}") || exit
    fi
    git update-ref "$branch" "$new" "$old"
)

# Takes the last steps of `gate --run` and `--approve`, which need the user's hooks, name and signature.
prepare_push() {
    local top decision
    for top in "${repositories[@]}"; do
        ask decision /dev/null "$scratch/reply" "$top"
        decision=$(<"$scratch/reply")
        case $decision in
            accepted | refused) sh "$checkout/Scripts/git/prepare-push.sh" "$top" "$decision" || return ;;
        esac
    done
}
