#!/bin/bash
# plan.sh ROOT STATE REFRESH [NAME text|command VALUE]...: prints OpenTofu's plan as JSON, and exits with 10 if tofu fails.
set -euo pipefail

root=$1 state=$2 refresh=$3
shift 3
PATH=/tools-for-plans:$PATH
lacks() { echo "$1" >&2; exit 1; }
command -v tofu >/dev/null || lacks 'there is no tofu; add opentofu to `tools`, for the operator'
# An edit of both the code and the state file would leave an empty plan. So /unchanged has the base's files.
if [ -s "/unchanged/$state" ] && ! diff -rq -x "${state##*/}" -- "/unchanged/$root" "$root" >/dev/null 2>&1; then
    state=/unchanged/$state
fi
[ -s "$state" ] || lacks "there is no state at $state; name the file that provisioning leaves"
while [ $# -gt 0 ]; do
    value=$3
    [ "$2" = text ] || value=$(bash -euo pipefail -c "$3") || lacks "the command for $1 failed"
    export "$1=$value"
    shift 3
done

# OpenTofu writes beside the code, which may use modules from anywhere among the profile's files.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/plugins"
cp -- "$state" "$work/state"
cp -R . "$work/code"
chmod -R u+w "$work"
cd "$work/code/$root"
export TF_DATA_DIR=$work/data TF_WORKSPACE=default TF_IN_AUTOMATION=1 TF_INPUT=0

# The last override file decides on the backend, also over a `cloud` block and the code's own overrides.
last=$(printf '%s\n' * | LC_ALL=C sort | tail -n 1)
printf 'terraform {\n  backend "local" {\n    path = "%s"\n  }\n}\n' "$work/state" >"${last}_override.tf"
# The lock file has the checksums of the registry's builds; tools.lock pins the ones here.
rm -f .terraform.lock.hcl
# init would want to migrate a state that lies beside the code.
rm -rf terraform.tfstate terraform.tfstate.d

# Providers are found by name, since packages do not keep them under the source that the code gives.
# The first init fails for want of them, but sets up the modules and the backend, which tell what is needed.
init() { tofu init -no-color -plugin-dir="$work/plugins" >/dev/null; }
init 2>"$work/errors" || true
needed=$(tofu providers -no-color 2>/dev/null) || { cat "$work/errors" >&2; exit 10; }
platform=$(tofu version | sed -n 's/^on //p')
for source in $(sed -n 's/.*provider\[\([^]]*\)\].*/\1/p' <<<"$needed" | sort -u); do
    [[ $source != */builtin/* ]] || continue
    programs=$(find /tools*/ -type f -name "terraform-provider-${source##*/}_v*")
    [ -n "$programs" ] || lacks "add terraform-provider-${source##*/} to \`tools\`, for the operator"
    for program in $programs; do
        version=${program##*_v}
        folder=$work/plugins/$source/${version%%_*}/$platform
        mkdir -p "$folder"
        ln -sf "$program" "$folder"
    done
done

init && tofu plan -no-color -refresh="$refresh" -out="$work/plan" >/dev/null &&
    tofu show -no-color -json "$work/plan" || exit 10
