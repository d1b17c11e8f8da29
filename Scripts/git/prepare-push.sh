#!/bin/sh
# prepare-push.sh FOLDER accepted|refused: the last steps of `drillctl gate --run` and `--approve`, which have the next
# `git push` carry the evidence. They are a script because a Mac runs them too, outside its VM. No server is contacted.
set -eu

scripts=$(cd "$(dirname "$0")" && pwd)
cd "$1"
decision=$2
ref=refs/heads/drill-evidence
remote=$(git remote | grep -x origin || git remote)
git remote get-url "$remote" >/dev/null 2>&1 || exit 0
common=$(git rev-parse --path-format=absolute --git-common-dir)
hook=$(git rev-parse --path-format=absolute --git-path hooks)/pre-push
# shellcheck disable=SC2016 # The hook expands it.
call='drill_hook=$(git rev-parse --git-common-dir)/send-evidence.sh; [ ! -f "$drill_hook" ] || . "$drill_hook"'

say() { printf '%s\n' "$*" >&2; }

# Whether the hook belongs to this clone alone, and is either missing or a shell script that is switched on.
can_edit_hook() {
    case $hook in "$common"/*) ;; *) git check-ignore --quiet "$hook" 2>/dev/null || return ;; esac
    [ ! -L "$hook" ] || return
    [ -e "$hook" ] || return 0
    [ -x "$hook" ] && [ -w "$hook" ] && head -n 1 "$hook" | grep -Eq '^#!.*[/ ](ba|da)?sh( |$)'
}

# shellcheck disable=SC2016 # The hook expands it.
new_hook='#!/bin/sh
# Git LFS installs its own hook only where there is none.
if [ -d "$(git rev-parse --git-common-dir)/lfs" ] && command -v git-lfs >/dev/null; then git lfs pre-push "$@"; fi'

add_to_hook() {
    text=$(cat "$hook" 2>/dev/null) || text=$new_hook
    mkdir -p "${hook%/*}"
    # Replaced and not rewritten, since the hook may be what runs this script.
    printf '%s\n' "$text" | awk -v call="$call" '{ print } NR == 1 { print call }' >"$hook.new"
    chmod +x "$hook.new"
    mv "$hook.new" "$hook"
    say "added line 2 to ${hook#"$PWD"/}, so that \`git push\` also sends the evidence; to undo this, put # before that line"
}

git show-ref --quiet --verify "$ref" || exit 0
cmp -s "$scripts/send-evidence.sh" "$common/send-evidence.sh" || cp "$scripts/send-evidence.sh" "$common"
if ! grep -qs send-evidence.sh "$hook"; then
    if can_edit_hook; then
        add_to_hook
    else
        say "\`git push\` will not send the evidence, because drillctl does not edit $hook. To fix that, begin the hook with:"
        say "  $call"
    fi
fi
# After a refusal, the gate has named the next step. The hook sends the evidence with a later push.
[ "$decision" = accepted ] || exit 0
if git merge-base --is-ancestor "$ref" "refs/remotes/$remote/drill-evidence" 2>/dev/null; then exit 0; fi

next=
if [ ! -x "$hook" ] || ! grep -q '^[^#]*send-evidence.sh' "$hook"; then
    next="sh '${common#"$PWD"/}/send-evidence.sh' && "
fi
if ! branch=$(git symbolic-ref --quiet HEAD); then
    say "next: ${next}git push $remote HEAD:refs/heads/BRANCH"
    exit 0
fi
pushed=refs/remotes/$remote/${branch#refs/heads/}
# A forge repeats its check only when the pull request's own branch moves.
if [ "$(git rev-parse --quiet --verify "$pushed")" = "$(git rev-parse HEAD)" ]; then
    if git commit --quiet --allow-empty --only --message 'Check again, with new evidence'; then
        say "added an empty commit, so that CI checks the change again; to undo this: git reset --soft HEAD~"
    else
        say "git made no empty commit; after the push, start CI's check again yourself"
    fi
fi
if [ "$(git for-each-ref --format='%(push)' "$branch")" = "$pushed" ]; then
    say "next: ${next}git push"
else
    say "next: ${next}git push --set-upstream $remote HEAD"
fi
