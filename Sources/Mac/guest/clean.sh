#!/bin/sh
# clean.sh PATH: git's clean filter in the VM, which has neither the Mac's filters nor their keys. For contents that
# are unedited on the Mac (history.py lists them), it prints what was committed. Other contents pass unchanged.
set -eu

contents=$(mktemp)
trap 'rm -f "$contents"' EXIT
digest=$(tee "$contents" | sha256sum)
if grep -qszFx "${digest%% *} $1" .git/mac/unedited; then git cat-file blob "HEAD:$1"; else cat "$contents"; fi
