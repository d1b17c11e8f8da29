#!/bin/bash
# api-check.sh [RELEASE...]: fails if a public declaration of a release is gone or has changed; by default, of any release.
# api-allowed/RELEASE.txt lists what has moved to another module or has a new name since then. A program still reaches it by
# its old name and import, which the comparison cannot see. Tests/Released/Drills uses what has moved through those imports.
set -euo pipefail

cd "$(dirname "$0")/../.."
mapfile -t releases < <(cut -d ' ' -f 1 Scripts/releases.txt)
[ $# -gt 0 ] || set -- "${releases[@]}"

# public_modules RELEASE: prints its libraries that have public declarations. Programs have names in lower case.
# Three modules had some in early releases, although no user's package could import them. Up to 1.7 there were no layers.
public_modules() {
    git grep -lP '^\s*(@.+ )*public (?!import )' "$1" -- 'Sources/*.swift' |
        sed -E 's,/(Support|Formats|Judging|Sandbox|Engine|Labs|Features|Released|Programs)/,/,' | cut -d / -f 2 | grep '^[A-Z]' | sort -u |
        grep -vxE 'GameDay|Gate|Report'
}

# baseline RELEASE MODULE...: prints a commit like the release, whose library has these targets; SwiftPM compares no others.
baseline() {
    local release=$1 targets manifest tree
    shift
    targets=$(printf '"%s", ' "$@")
    manifest=$(git show "$release:Package.swift" | sed "/\.library(/s/targets: \[[^]]*\]/targets: [$targets]/" | git hash-object -w --stdin)
    tree=$(git ls-tree "$release" | sed -E "s/[0-9a-f]+(\tPackage\.swift)$/$manifest\1/" | git mktree)
    # The same commit each time, so that SwiftPM finds what it has read before.
    GIT_AUTHOR_DATE='@0 +0000' GIT_COMMITTER_DATE='@0 +0000' \
        git -c user.name=api-check -c user.email=api-check@example.org commit-tree --no-gpg-sign -m "$release" "$tree"
}

# The comparison needs only the modules' interfaces. They are built in a folder of their own, and without any code.
compare() {
    swift package --build-system native --scratch-path .build/api --experimental-prepare-for-indexing \
        diagnose-api-breaking-changes --baseline-dir .build/api/baselines "$@"
}

# The comparison takes it for a break if generated documentation hides a declaration, although programs can still use it.
hidden='is now with @_documentation'
has_only_hidden_types() {
    local others
    others=$(grep -E 'API breakage|error:' <<<"$1" | grep -vF "$hidden" || true)
    [[ $1 == *"$hidden"* && -z $others ]]
}

status=0
for release in "$@"; do
    echo "api-check: comparing with $release" >&2
    mapfile -t modules < <(public_modules "$release")
    commit=$(baseline "$release" "${modules[@]}")
    arguments=("$commit" "${modules[@]/#/--targets=}")
    # The first comparison reads the release. It also counts what is only `package`, which is then taken out.
    [ -d ".build/api/baselines/$commit" ] || compare "${arguments[@]}" >/dev/null || true
    for module in "${modules[@]}"; do
        file=.build/api/baselines/$commit/$module.json
        jq 'del(.. | select(.isInternal? == true))' "$file" >"$file.new"
        mv "$file.new" "$file"
    done
    said=$(compare "${arguments[@]}" --breakage-allowlist-path "Scripts/dev/api-allowed/$release.txt" 2>&1) ||
        has_only_hidden_types "$said" || { grep -vF "$hidden" <<<"$said" >&2; status=1; }
done
exit $status
