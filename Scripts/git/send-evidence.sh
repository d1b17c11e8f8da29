# shellcheck shell=sh
# Sends the branch drill-evidence before each `git push`. `drillctl gate --run` copies this file into .git/, and has the
# pre-push hook source it. To send the evidence without a hook, run it with sh. It needs only git, and never a key.

# drill_send_evidence [REMOTE UPDATES]: fails only if the push that is under way would remove evidence, or
# publish production's data.
drill_send_evidence() (
    set +eu
    name=drill-evidence
    ref=refs/heads/$name
    remote=$(git remote | grep -x origin || git remote)
    fetched=refs/remotes/$remote/$name

    contains() { git merge-base --is-ancestor "$2" "$1" 2>/dev/null; }

    # quotes_backup COMMIT [SENT]: whether the server would get a case whose output may quote a real backup. Up to 1.6.0,
    # drills.backupOutput put such output into the evidence.
    quotes_backup() {
        sent=$(git rev-parse --quiet --verify "${2-}^{commit}")
        found=$(git rev-list "$1" ${sent:+"^$sent"} -- 2>/dev/null | while read -r commit; do
            git grep --no-color --full-name -l '^  "backups"' "$commit" -- ':/*/verdict.json'
        done | while read -r verdict; do
            journal=${verdict%/*}/journal.jsonl
            [ -n "$sent" ] && git cat-file -e "$sent:${journal#*:}" 2>/dev/null && continue
            git cat-file blob "$journal" | sed -n '/"kind":"step-started"/,$p' | grep -E '"kind":"(step-finished|logged)"' |
                grep -qvF '"stdout":"[withheld]"' && echo "${journal#*:}"
        done | tail -n 1)
        [ -n "$found" ] || return
        echo "drillctl: the branch $name is not sent, since $found may quote your real backup" >&2
        echo "drillctl: next: git branch -D $name && drillctl gate --run (see drillctl's CHANGELOG.md)" >&2
    }

    # Puts the server's commits into the local branch. The gate reads each signed commit in the branch's history, so a
    # merge needs no signature, and its files do not matter.
    catch_up() {
        on_server=$fetched
        git fetch --quiet --no-tags --no-write-fetch-head --no-recurse-submodules "$remote" "+$ref:$fetched" 2>/dev/null ||
            on_server=
        ours=$(git rev-parse --quiet --verify "$ref") && theirs=$(git rev-parse --quiet --verify "$fetched") || return
        contains "$ours" "$theirs" && return
        contains "$theirs" "$ours" ||
            theirs=$(git -c user.name=drillctl -c user.email=drillctl@localhost commit-tree \
                -p "$ours" -p "$theirs" -m 'Join the evidence of two clones' "$ours^{tree}") || return
        git update-ref "$ref" "$theirs" "$ours"
    }

    # Git does not tell a hook of a dry run. It takes any prefix of a long option, and short options in one word.
    is_dry_run() {
        process=$PPID
        # A program such as husky may be between git and this hook.
        while words=$(ps -o args= -p "$process" 2>/dev/null); do
            case "$words " in *git*' push '* | *git-push' '*)
                printf '%s\n' "${words#*push}" | tr ' ' '\n' | grep -Eq '^(--dr(y(-(r(un?)?)?)?)?$|-[^-o]*n)'
                return
                ;;
            esac
            process=$(ps -o ppid= -p "$process" | tr -d ' ')
        done
        return 1
    }

    # The push itself may name the branch.
    update=$(printf '%s\n' "$2" | awk -v ref="$ref" '$3 == ref { print $2, $4 }')
    if [ -n "$update" ] && quotes_backup "${update% *}" "${update#* }"; then exit 1; fi
    [ "${1:-$remote}" = "$remote" ] || exit 0
    if [ -n "$update" ]; then
        case ${update#* } in *[!0]*) ;; *) exit 0 ;; esac
        contains "${update% *}" "${update#* }" && exit 0
        catch_up
        echo "drillctl: this push would remove evidence from the branch $name of $remote; push without that branch" >&2
        exit 1
    fi

    git show-ref --quiet --verify "$ref" || exit 0
    if [ -n "$1" ] && is_dry_run; then exit 0; fi
    if contains "$fetched" "$ref"; then
        # A branch that falls behind gets in the way of `git push --all`. That is not worth a question for a password.
        GIT_TERMINAL_PROMPT=0 SSH_ASKPASS=false SSH_ASKPASS_REQUIRE=force
        export GIT_TERMINAL_PROMPT SSH_ASKPASS SSH_ASKPASS_REQUIRE
        catch_up
        exit 0
    fi
    # Another clone may push between the fetch and the push.
    for _ in 1 2; do
        catch_up
        quotes_backup "$ref" "$on_server" && exit 0
        # The user's own hook is about his push, and runs for that.
        git push --no-verify --no-follow-tags --recurse-submodules=no "$remote" "$ref:$ref" && exit 0
    done
    echo "drillctl: the evidence was not sent, so CI cannot see it; the next push tries again" >&2
    exit 0
)

drill_updates=
[ $# = 0 ] || drill_updates=$(cat)
drill_send_evidence "${1-}" "$drill_updates" </dev/null || exit 1
# The rest of the hook gets the input that git gave.
[ -z "$drill_updates" ] || exec <<END
$drill_updates
END
