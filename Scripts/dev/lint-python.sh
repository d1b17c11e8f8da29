#!/bin/bash
# lint-python.sh: runs ruff on every Python file that Git tracks, and mypy on those that are not tests. pyproject.toml lists
# the files that are exempt from both.
set -euo pipefail

cd "$(dirname "$0")/../.."
venv=$(bash Scripts/dev/python-venv.sh python-lint Scripts/dev/lint-requirements.txt)
export RUFF_NO_CACHE=true
status=0

# Programs are recognized by their first line, because their names need not end in `.py`.
names=$(git -c core.quotePath=false ls-files)
tracked=()
while IFS= read -r file; do
    [ -f "$file" ] || continue
    IFS= read -r -n 80 first <"$file" || true
    if [[ $file == *.py || ($file != *.j2 && $first == '#!'*python*) ]]; then tracked+=("$file"); fi
done <<<"$names"
names=$("$venv/bin/ruff" check --show-files "${tracked[@]}")
mapfile -t files <<<"$names"

echo "lint-python: ruff and mypy on ${#files[@]} files"
"$venv/bin/ruff" check --quiet "${files[@]}" || status=1
"$venv/bin/ruff" format --quiet --check "${files[@]}" || status=1
# One folder at a time, because programs in different folders may have the same name.
declare -A in_folder
for file in "${files[@]#"$(pwd -P)/"}"; do
    case $file in Tests/* | */tests/* | */test_*.py) continue ;; esac
    in_folder[$(dirname "$file")]+=" $file"
done
for names in "${in_folder[@]}"; do
    read -ra files <<<"$names"
    # The questions run together with the readers, and both with some components.
    imports=''
    [[ ${files[0]} != Sources/Python/survey/* ]] || imports=Sources/Python/components
    [[ ${files[0]} != Sources/Python/questions/* ]] || imports=Sources/Python/survey:Sources/Python/components
    MYPYPATH=$imports "$venv/bin/mypy" --no-error-summary --cache-dir "$venv/mypy-cache" "${files[@]}" || status=1
done
exit $status
