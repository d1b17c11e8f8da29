#!/bin/bash
# lint.sh: checks formats, scripts, units and plays without running them, and names tools that are not installed.
set -euo pipefail

cd "$(dirname "$0")/../.."
status=0
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
say() { printf 'lint: %s\n' "$*" >&2; }
have() { command -v "$1" >/dev/null || { say "$1 is not installed; its check is skipped"; return 1; }; }

say "swift format"
swift format lint --strict --parallel --recursive Sources Tests Drills Package.swift || status=1
Scripts/dev/tuple-assignments.py Sources || status=1
say "the layers"
DRILLS_ONLY=0 Scripts/dev/check-layers.py || status=1
say "the public API"
Scripts/dev/check-api.py || status=1

# Scripts are recognized by their first line, because the tools that the runbook names do not end in `.sh`.
scripts=()
while IFS= read -r script; do
    case $(head -c 20 "$script" | tr -d '\0') in '#!/bin/bash'* | '#!/bin/sh'*) scripts+=("$script") ;; esac
done < <(find .ci Scripts Fixtures Sources Examples -type f ! -name '*.j2' ! -path 'Fixtures/*/mine/*' | sort)
say "bash -n: ${#scripts[@]} scripts"
for script in "${scripts[@]}"; do
    case $(head -1 "$script") in *bash) bash -O extglob -n "$script" ;; *) sh -n "$script" ;; esac || status=1
done
if have shellcheck; then
    # SC2016 warns of variables in single quotes, which is how a script passes a program to another shell. SC2034 warns
    # of variables that nobody reads, as in loops that only count.
    shellcheck --severity=warning --exclude=SC2016,SC2034 "${scripts[@]}" || status=1
fi

if have systemd-analyze; then
    say "systemd-analyze verify"
    # Copies are checked, because the program that a service names must exist. The exit status does not always show an
    # error, so the output is searched.
    sed "s|%h/recovery-drills|$PWD|" Scripts/gameday/recovery-gameday.service >"$scratch/recovery-gameday.service"
    cp Scripts/gameday/recovery-gameday.timer "$scratch"
    findings=$(systemd-analyze verify --user --man=no "$scratch"/recovery-gameday.* 2>&1 | grep -F recovery-gameday || true)
    [ -z "$findings" ] || { printf '%s\n' "$findings" >&2; status=1; }
fi
if have python3; then
    say "launchd's plist"
    python3 -c 'import plistlib, sys; plistlib.load(open(sys.argv[1], "rb"))["StartCalendarInterval"]' \
        Scripts/gameday/recovery-gameday.plist || status=1
fi

if have ansible-playbook; then
    say "every play begins with the guard against prod"
    # Runs with Ansible's own Python, which can import its YAML loader.
    python=$(sed -n '1s/^#! *//p' "$(command -v ansible-playbook)")
    for plays in Fixtures/*/plays; do $python Scripts/guarded-plays.py "$plays" || status=1; done
fi
if /usr/bin/python3 -c 'import jsonschema, yaml' 2>/dev/null; then
    say "the manifests against their JSON Schema"
    git ls-files -z '*/profile.yml' | xargs -0 Scripts/dev/check-schema.py || status=1
else
    say "python3-jsonschema is not installed; its check is skipped"
fi
say "the version"
Scripts/dev/version-check.sh || status=1
say "ruff and mypy"
Scripts/dev/lint-python.sh || status=1
exit $status
