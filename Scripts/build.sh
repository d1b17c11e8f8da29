#!/bin/bash
# build.sh [--chosen-profile LAST-STAGE [--only-drills]]: builds the programs and the tests. It prints its progress and its
# errors, and logs the rest. With that option, a first build also builds the chosen profile's lab while the compiler runs.
# LAST-STAGE says what follows then, such as "run the drills". With --only-drills, a first build leaves out drillctl.
set -euo pipefail

cd "$(dirname "$0")/.."
log=.build/build.log

# Prints how many modules a first build has compiled. A later build cannot know how many it will have to compile.
count() {
    local compiled=(.build/*-*/debug/Modules/*.swiftmodule)
    [[ -n $is_first && -e ${compiled[0]} ]] || return 0
    echo " (${#compiled[@]} of $(grep -c '^  "C\..*-debug\.module":' .build/debug.yaml) modules are done)"
}

# show LABEL: logs the compiler's output, and says which module it compiles. At a terminal, it does so in one line.
show() {
    local line said='' module=''
    while IFS= read -r line; do
        printf '%s\n' "$line" >>"$log"
        [[ $line != 'Another instance'* ]] || echo "build: waiting for another swift command in this folder"
        [[ -n $1 && $line =~ ^\[[0-9]+/[0-9]+\]\ Compiling\ ([A-Za-z_]+)\ |^Fetching ]] || continue
        [ -n "$said" ] || { said=$SECONDS && echo "build: $1; the details go to $log"; }
        [[ -n ${BASH_REMATCH[1]} && ${BASH_REMATCH[1]} != "$module" ]] || continue
        module=${BASH_REMATCH[1]}
        if [ -t 1 ]; then
            printf '\r\033[Kbuild: compiling %s%s' "$module" "$(count)"
        elif ((SECONDS - said >= 60)); then
            said=$SECONDS && echo "build: compiling $module$(count)"
        fi
    done
    [[ -z $module || ! -t 1 ]] || printf '\r\033[K'
}

# build LABEL OPTION...: with an empty label, it is silent, and leaves the processors to other work.
build() {
    nice -n "$([ -n "$1" ] && echo 0 || echo 19)" swift build --build-system native "${@:2}" 2>&1 | show "$1" >&2 && return
    { grep -E '^(\S.*)?error: ' "$log" | awk '!seen[$0]++' || tail -n 20 "$log"; } >&2
    echo "build: error: the build has failed; the full output is in $log" >&2
    return 1
}

# beside COMMAND...: starts a command in the background, where a shell would have it ignore Ctrl-C.
beside() {
    env --default-signal=INT "$@" &
    other=$!
}

# Waits for that command, and returns its status. If it has failed, a later one does its work again.
await() {
    local status=0
    wait "$other" || status=$?
    other=''
    return "$status"
}

# Swift may not compile a file again that sees a changed type only through another module, and that file's code then crashes.
if built=$(.build/debug/drillctl --version 2>/dev/null || cat .build/debug/version 2>/dev/null) &&
    ! grep -qF "\"$built\"" Sources/Formats/Evidence/PackageVersion.swift; then
    echo "build: removing the build of version $built" >&2
    swift package --build-system native clean
fi
is_first=$([ -e .build/debug/drillctl ] || echo yes)
mkdir -p .build
: >"$log"
# The marks have the times at which the last build began and ended, so what is edited during a build counts as newer than
# the program (BuildAge.swift). Each build has its own first mark, since another one may be waiting for it.
begun=$(mktemp .build/begun.XXXXXX) other=''
trap 'rm -f "$begun"; [ -z "$other" ] || kill -INT "$other" 2>/dev/null || true' EXIT

profile=Fixtures/${DRILL_PROFILE:-$(cat .drill-profile 2>/dev/null || echo cluster)}
if [ "${1-}" = --chosen-profile ] && [ -f "$profile/profile.yml" ] && [ -n "$is_first" ]; then
    last=${2:-use the lab}
    echo "build: a first run has four stages: compile the downloader, compile the engine, build the lab, and $last" >&2
    build 'stage 1 of 4: compile the downloader' --product prefetch
    .build/debug/prefetch "$PWD/$profile" --check
    beside .build/debug/prefetch "$PWD/$profile" >>"$log"
    build "stage 2 of 4: compile the engine, and download the lab's tools meanwhile" --product prebuild
    ! kill -0 "$other" 2>/dev/null || echo "build: waiting for the download of the lab's tools and image" >&2
    await || true
    echo 'build: stage 3 of 4: build the lab, and compile the rest meanwhile' >&2
    beside .build/debug/prebuild
    # `--build-tests` would also compile the plugins of ArgumentParser, and that library a second time for them.
    products=(ledger-client recovery-drillsPackageTests)
    [ "${3-}" = --only-drills ] || products+=(drill-gate drillctl)
    for product in "${products[@]}"; do build '' --product "$product"; done
    # Only drillctl keeps the machines of a lab whose build fails.
    await || build 'compiling drillctl' --product drillctl
    echo "build: stage 4 of 4: $last" >&2
else
    build 'compiling drillctl and the tests' --build-tests
fi
mv "$begun" .build/debug/begun
grep -om1 '"[0-9.]*"' Sources/Formats/Evidence/PackageVersion.swift | tr -d '"' >.build/debug/version
touch .build/debug/ended
