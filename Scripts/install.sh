#!/bin/bash
# install.sh BUILD PREFIX: installs the programs of a build folder, with all that they need, below PREFIX.
# DESTDIR is put before every path that is written, for packagers. An earlier installation there is replaced.
set -euo pipefail
umask 022

[ $# = 2 ] || { echo 'usage: install.sh BUILD PREFIX' >&2; exit 64; }
build=$(realpath "$1") prefix=$2
case $prefix in /*) ;; *) echo "install: error: PREFIX=$prefix is not an absolute path" >&2; exit 64 ;; esac
root=${DESTDIR-}$prefix
lib=$root/lib/recovery-drills share=$root/share/recovery-drills
cd "$(dirname "$0")/.."

# put PATH: writes standard input to a file below the prefix.
put() { mkdir -p "$(dirname "$root/$1")" && cat >"$root/$1"; }

rm -rf "$lib" "$share"
install -d "$root/bin" "$lib" "$share"
for program in drillctl drill-gate ledger-client keyless; do install --strip "$build/$program" "$lib"; done
# Other hosts have no Swift, and cmark-gfm's libraries have another name in each release of Debian.
ldd "$lib/drillctl" "$lib/drill-gate" | awk '$3 ~ /\/lib\/swift\/linux\/|\/libcmark-gfm/ { print $3 }' | sort -u |
    xargs install --mode=644 --strip --target-directory="$lib"
# The linker has also named the toolchain's folder, where another host may have another version of Swift.
patchelf --set-rpath '$ORIGIN' "$lib"/{drillctl,drill-gate,keyless} "$lib"/libcmark-gfm-extensions.*
patchelf --remove-rpath "$lib/ledger-client"
notice=/usr/share/doc/libcmark-gfm-dev/copyright
[ ! -f "$notice" ] || put share/recovery-drills/cmark-gfm.copyright <"$notice"
for program in drillctl drill-gate; do ln -sfn "../lib/recovery-drills/$program" "$root/bin/$program"; done

git ls-files -z --cached --others --exclude-standard Ansible Fixtures Examples docs Internals README.md CHANGELOG.md RECOVERY_MAP.md \
    Sources/Python/gitops Scripts/setup.sh Scripts/setup-containers.sh Scripts/git |
    tar --create --null --files-from=- | tar --extract --no-same-owner --no-same-permissions --directory "$share"

drillctl=$lib/drillctl
"$drillctl" --generate-completion-script bash | put share/bash-completion/completions/drillctl
"$drillctl" --generate-completion-script zsh | put share/zsh/vendor-completions/_drillctl
"$drillctl" --generate-completion-script fish | put share/fish/vendor_completions.d/drillctl.fish
Scripts/manual.sh "$drillctl" | put share/man/man1/drillctl.1

sed "s|@PREFIX@|$prefix|" Scripts/gameday/recovery-gameday@.service | put share/systemd/user/recovery-gameday@.service
put share/systemd/user/recovery-gameday@.timer <Scripts/gameday/recovery-gameday.timer
echo "installed drillctl $("$drillctl" --version) in $root; next: drillctl setup"
