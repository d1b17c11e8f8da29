#!/bin/bash
# test-longhorn.sh: drills Tests/longhorn, which tries Longhorn's components, unit.kill and container.kill against a real API server
# and real runtimes. Each line of its expected.tsv is a case, its result, and words of its reason or of what confirmed its fault.
# The package must be built already.
set -euo pipefail

cd "$(dirname "$0")/.."
drillctl=$(swift build --build-system native --show-bin-path)/drillctl
project=$(mktemp -d "${TMPDIR:-/tmp}/test-longhorn.XXXXXX")
trap 'rm -rf "$project"' EXIT
cp -r Tests/longhorn/. Ansible "$project"
export DRILL_ROOT=$project DRILL_EVIDENCE=$project/evidence DRILL_PROFILE=longhorn-api
unset CLUSTER_RECOVERY DRILL_PROVIDER KEEP

# Status 1 says that a case did not pass, as some must not.
"$drillctl" run || [ $? = 1 ]
verdicts=$("$drillctl" verdicts --json || [ $? = 1 ])
wrong=$(jq --raw-output --rawfile expected Tests/longhorn/expected.tsv '
    INDEX(.case) as $verdicts | ($expected | rtrimstr("\n") | split("\n") | map(split("\t"))) as $lines
    | ($verdicts | keys - ($lines | map(first)) | .[] | "\(.): no line in expected.tsv"),
      ($lines[] as [$case, $result, $words] | $verdicts[$case] | "\(.reason) \(.fault.seen)" as $said
       | select(.result != $result or ($said | contains($words) | not))
       | "\($case): expected \($result) with `\($words)`, got \(.result): \($said)")' <<<"$verdicts")
[ -z "$wrong" ] || { printf 'test-longhorn: error: %s\n' "$wrong" >&2; exit 1; }
echo "test-longhorn: all $(jq length <<<"$verdicts") cases ended as expected"
