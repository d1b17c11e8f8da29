#!/bin/bash
# install-swift.sh ARCHIVE_URL KEYS_URL FINGERPRINT FOLDER: unpacks a toolchain into FOLDER, if the key with this
# fingerprint has signed it. FOLDER appears complete or not at all.
set -euo pipefail

die() { printf 'vm: error: %s\n' "$*" >&2; exit 1; }

[ $# = 4 ] || die "usage: install-swift.sh ARCHIVE_URL KEYS_URL FINGERPRINT FOLDER"
url=$1 keys=$2 signer=$3 folder=$4
staging=$(mktemp -d "$folder.XXXXXX")
trap 'rm -rf "$staging"' EXIT

download() { curl --fail --silent --show-error --location --retry 3 "$@" || die "cannot download ${*: -1}"; }
download --compressed --output "$staging/keys" "$keys"
download --output "$staging/signature" "$url.sig"
download --output "$staging/archive" "$url"

# gpg's exit status would accept any of the downloaded keys, and releases outlive the expiry of the key that signed them.
gpg=(gpg --homedir "$staging" --batch --quiet --no-autostart)
"${gpg[@]}" --import "$staging/keys" 2>/dev/null || true
verdict=$("${gpg[@]}" --status-fd 1 --verify "$staging/signature" "$staging/archive" 2>/dev/null || true)
if ! grep -q "^\[GNUPG:\] VALIDSIG .* $signer\$" <<<"$verdict" || grep -q '^\[GNUPG:\] REVKEYSIG' <<<"$verdict"; then
    die "$url has no valid signature of the key $signer, so it was not installed"
fi

mkdir -m 755 "$staging/toolchain"
tar -xzf "$staging/archive" -C "$staging/toolchain" --strip-components=1 --no-same-owner
chmod -R a+rX "$staging/toolchain"
mv -T "$staging/toolchain" "$folder"
