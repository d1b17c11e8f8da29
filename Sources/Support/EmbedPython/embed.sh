#!/bin/bash
# embed.sh FOLDER OUTPUT: writes the Swift code that Sources/Python/Python.swift describes.
set -euo pipefail
shopt -s nullglob

# literal FILE: prints its text as a raw string. Swift leaves out the line break before the closing quotes.
literal() {
    printf '####"""\n'
    cat "$1"
    printf '\n"""####\n'
}

# folder NAME: prints the type for one folder.
folder() {
    local file name entries=()
    # The bash of macOS is too old for ${1^}.
    echo "package enum $(tr '[:lower:]' '[:upper:]' <<<"${1:0:1}")${1:1} {"
    for file in "$1"/*.py "$1"/*.toml "$1"/*.json; do
        name=$(basename "$file" .py)
        printf 'package static let `%s` = ' "${name/./_}"
        literal "$file"
        entries+=("\"$name\": \`${name/./_}\`,")
    done
    echo "package static let modules: [String: String] = [${entries[*]}]"
    echo '}'
}

cd "$1"
{
    echo 'extension Python {'
    # The programs of `gitops` are mounted as a folder.
    for name in $(dirname -- */*.py | sort -u); do
        [ "$name" = gitops ] || folder "$name"
    done
    echo '}'
} >"$2"
