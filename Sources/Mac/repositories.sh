# shellcheck shell=bash disable=SC2154
# Decides which repositories a command needs: the current one, its project, and the project's clones. Part of session.sh.
# macOS has nothing that reads YAML, so guest/manifests.py says what each repository names.

# The top folders of those that were sent, and the ports of the Mac's loopback that their manifests name.
repositories=() mirror_ports=()

# top_of FOLDER: prints the top of the git repository that holds FOLDER, if the VM may see it.
top_of() {
    local top
    top=$(git -C "$1" rev-parse --show-toplevel) ||
        die "$1 is not in a git repository, and git decides what the VM may see"
    case $(cd && here)/ in
        "${top%/}"/*) die "the git repository $top contains your home folder, which the VM must not see" ;;
    esac
    printf '%s\n' "$top"
}

has_profiles() { any_exists "$1"/drills/*/profile.yml; }

# refuse_inner_project TOP FOLDER: evidence and production's networks are looked for at the top only.
refuse_inner_project() {
    local folder
    folder=$1/$(git -C "$2" rev-parse --show-prefix)
    folder=${folder%/}
    while [ "$folder" != "$1" ]; do
        if [ -f "$folder/RECOVERY_MAP.md" ] || has_profiles "$folder"; then
            die "the project $folder is not at the top of its git repository, where a Mac needs it"
        fi
        folder=${folder%/*}
    done
}

# set_project TOP: sets `project`, and `evidence` to its evidence folder, relative to it.
set_project() {
    project=$1 evidence=${DRILL_EVIDENCE:-evidence}
    case $evidence in /*) ;; *) [ -z "${DRILL_EVIDENCE-}" ] || evidence=$(here)/${evidence#./} ;; esac
    evidence=${evidence#"$project"/}
    evidence=${evidence%/}
    case /$evidence/ in
        //* | */./* | */../*)
            die "DRILL_EVIDENCE=$DRILL_EVIDENCE is not a folder below $project, so its evidence would stay in the VM"
            ;;
    esac
}

# is_sent TOP
is_sent() {
    local top
    for top in "${repositories[@]}"; do [ "$top" != "$1" ] || return 0; done
    return 1
}

# send_repository TOP: brings the VM's copy up to date, and then those of the repositories that it names.
send_repository() {
    local top=$1 ignored=() named=() word main
    # The main worktree has the history, and is the one that a manifest names.
    main=$(list_worktrees "$top" | sed -n 1p)
    [ -z "$main" ] || [ "$main" -ef "$top" ] || send_named clone "$main"
    ! is_sent "$top" || return 0
    repositories+=("$top")
    if [ "$top" = "$project" ]; then
        ignored=("$evidence" .drill-profile drills/.drill-profile)
    elif has_profiles "$top"; then
        ignored=(evidence .drill-profile drills/.drill-profile)
    fi
    for word in "$top"/drills/*/images/*.tar; do ignored+=("${word#"$top"/}"); done
    # A command whose connection was lost may have left evidence there.
    fetch_changes "$top"
    [ "$subcommand" != watch ] || note_files "$top"
    send_tree "$top" "$top" "${ignored[@]}"

    while IFS= read -r -d '' word; do named+=("$word"); done <"$scratch/reply"
    for word in "${named[@]}"; do
        case $word in
            port=*) mirror_ports+=("${word#*=}") ;;
            *) send_named "${word%%=*}" "${word#*=}" ;;
        esac
    done
}

# send_named project|clone PATH: sends the repository at a path that is absolute or begins with `~`.
send_named() {
    local folder=$2 top
    case $folder in '~'/*) folder=$HOME/${folder#*/} ;; esac
    if ! git -C "$folder" rev-parse --show-toplevel >/dev/null 2>&1; then
        # drillctl says what is missing, unless it finds an old copy.
        ask forget /dev/null "$scratch/reply" "$2"
        return
    fi
    top=$(top_of "$folder") || exit 2
    [ "$1" != project ] || [ -n "$project" ] || set_project "$top"
    send_repository "$top"
    folder=$(cd "$folder" && here)
    [ "$folder" = "$2" ] || ask alias /dev/null "$scratch/reply" "$2" "$folder"
}

# send_judged ARGUMENT...: sends the repository that the gate's option --repository names.
send_judged() {
    local word previous=''
    for word in "$@"; do
        case $word in --repository=*) previous=--repository word=${word#*=} ;; esac
        if [ "$previous" = --repository ]; then
            [ -d "$word" ] || die "--repository $word is not a folder"
            send_named clone "$(cd -P . && cd "$word" && pwd)"
        fi
        previous=$word
    done
}

# The gate reads the evidence of all the project's worktrees.
send_worktrees() {
    local folder folders=()
    while IFS= read -r folder; do folders+=("$folder"); done < <(list_worktrees "$project")
    for folder in "${folders[@]}"; do send_named clone "$folder"; done
}

# send_siblings TOP: for `init`, sends the clones beside the project that this repository's Argo CD files may mean.
# A chart can put a URL together from parts, so server and name are looked for separately.
send_siblings() {
    local folder url parts='^([a-z+]+://)?([^@/]*@)?([^:/]+)[:/](.*/)?([^/]+)/?$'
    mentions "$1" argoproj.io || return 0
    for folder in "${project%/*}"/*; do
        if is_sent "$folder" || [ -L "$folder" ] || [ ! -e "$folder/.git" ]; then continue; fi
        url=$(git -C "$folder" config remote.origin.url) || continue
        if [[ $url =~ $parts ]] && mentions "$1" "${BASH_REMATCH[3]}" && mentions "$1" "${BASH_REMATCH[5]%.git}"; then
            say "copying $folder to the VM too, because ${1##*/} names it"
            send_named clone "$folder"
            send_siblings "$folder"
        fi
    done
}

# mentions TOP WORD
mentions() { git -C "$1" grep --quiet --untracked -iwF -e "$2" -- '*.yaml' '*.yml' '*.json'; }
