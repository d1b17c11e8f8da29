#!/bin/bash
# test-promotion.sh: splits the shop into two repositories, and takes changes of the second one through the gate.
# The package must be built already. DRILLCTL names another program to test.
set -euo pipefail

cd "$(dirname "$0")/../.."
drillctl=${DRILLCTL:-$(swift build --build-system native --show-bin-path)/drillctl}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cp -r Examples/shop "$scratch"
cd "$scratch"
unset DRILL_PROFILE DRILL_PROVIDER DRILL_ROOT DRILL_EVIDENCE DRILL_KEY CLUSTER_RECOVERY KEEP
# With CI=true a build that fails leaves no machines behind.
export CI=true XDG_CONFIG_HOME=$scratch/config GIT_CONFIG_GLOBAL=$scratch/gitconfig
git config --global user.name test
git config --global user.email test@example.org
git config --global init.defaultBranch main

fail() { echo "promotion: $*" >&2; exit 1; }
commit() { git add --all && git commit --quiet --message "$1"; }

# expect STATUS WORDS COMMAND...: runs a command, which must exit with STATUS and print a line that matches WORDS.
expect() {
    local wanted=$1 words=$2 status=0
    shift 2
    "$@" 2>&1 | tee "$scratch/said" || status=$?
    [ "$status" = "$wanted" ] || fail "$* exited with $status, and not with $wanted"
    grep --quiet -- "$words" "$scratch/said" || fail "$* did not print: $words"
}

# ci: decides as CI does, with nothing but what the server has of the current branch.
ci() {
    local job
    job=$(mktemp -d --tmpdir="$scratch")
    git clone --quiet "$scratch/server/shop.git" "$job/shop"
    git clone --quiet --branch "$(git branch --show-current)" "$scratch/server/pages.git" "$job/pages"
    "$drillctl" gate --repository "$job/pages"
}

# change NAME PAGE: commits another page on a new branch.
change() {
    printf '\npromotion: %s, after %d s\n' "$1" "$SECONDS"
    git switch --quiet --no-track --create "$1" origin/main
    echo "$2" >index.html
    commit "$1"
}

for name in shop pages; do
    git init --quiet --bare "server/$name.git"
    git init --quiet "$name"
    git -C "$name" remote add origin "$scratch/server/$name.git"
done
echo 'Welcome to the shop' >pages/index.html

cd shop
# The image is the one that the tutorial has built.
"$drillctl" init
sed -i 's/get_url:/copy:/; s|url: "{{ release_url }}"|src: clones/pages/index.html|' roles/web/tasks/main.yml
sed -i -f - drills/sandbox/profile.yml <<'END'
/^provision:/a\  - git: {from: ../pages}
s#^  service: .*#  page: {run: "curl -fsS http://front.shop.example/ | grep Welcome"}\n  redis: {on: store, run: redis-cli -h store ping | grep PONG}#
s#write: .*TODO.*#write: {on: store, run: 'redis-cli -e -h store hset carts "$1" "$(cat)"'}#
s#readAll: .*TODO.*#readAll: {on: store, run: redis-cli -e -h store hgetall carts | paste - -}#
s#inject: .*TODO.*#inject: {on: store, run: systemctl stop redis-server}#
s#confirm: .*TODO.*#confirm: {on: front, run: "! : </dev/tcp/store/6379"}#
END
cat >>drills/sandbox/profile.yml <<'END'
settle: 10s
changes:
  - name: upload
    paths: clones/pages/**
    apply: {run: ssh front sudo tee /var/www/html/index.html <clones/pages/index.html}
END
echo '  - {paths: [clones/pages/**], classes: [ansible], why: the pages}' >>.gate/rules.yml
"$drillctl" init --package https://example.org/drills.deb --sha256 "$(printf %064d 0)"
for name in shop pages; do
    cd "../$name"
    commit 'Drill the shop'
    git push --quiet origin main
done

change harmless 'Welcome to the new shop'
git push --quiet --set-upstream origin harmless
expect 1 'never drilled' ci
expect 0 'next: git push$' "$drillctl" gate --run
git push --quiet
expect 0 '^accepted: ' ci

echo 'One more line' >>index.html
commit 'After the run'
git push --quiet
expect 1 'these changed: the files of a seeded clone (clones/pages/index.html)' ci

# The lab must get the files of this worktree, and not those of ../pages.
git worktree add --quiet --detach ../far/away
cd ../far/away
change harmful 'Closed'
expect 1 'failed: Apply / the change' "$drillctl" gate --run
! grep --quiet 'run site.yml' <(sed -n '/changed since/,$p' "$scratch/said") || fail 'it went on after the failure'
git push --quiet --set-upstream origin HEAD
expect 1 'failed: page: ' ci
cd "$scratch/pages"

change together 'Welcome, with an edit of the shop'
(cd ../shop && git switch --quiet --create unmerged && echo '# An edit.' >>site.yml && commit Unmerged)
git -C ../shop push --quiet origin unmerged
expect 1 'shop differs from origin/main' "$drillctl" gate --run
expect 0 'RedisIsDown / first case .* passed' "$drillctl" run
# Going back to the first change, which lacks nothing, takes all evidence so far to the server.
git -C ../shop switch --quiet main
git switch --quiet --detach harmless~
expect 0 'committed to the branch drill-evidence' "$drillctl" gate --run
git switch --quiet together
git push --quiet --set-upstream origin HEAD
expect 1 "these changed: the profile's files (site.yml)$" ci

echo "promotion: all as expected, in $SECONDS s"
