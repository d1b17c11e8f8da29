# shellcheck shell=bash disable=SC2154
# The signing key, which is made and kept on the Mac. Part of session.sh.

key_file=${DRILL_KEY:-${XDG_CONFIG_HOME:-$HOME/.config}/recovery-drills/key}

# bytes_of FILE OFFSET: prints 32 bytes from the base64 text of a key's file.
bytes_of() { grep -v '^-' "$1" | tr -d '\n' | openssl base64 -d -A | dd bs=1 skip="$2" count=32 2>/dev/null; }

# pem LABEL DER_PREFIX: prints the bytes of its input in the form of Sources/Formats/Evidence/Chain/KeyFile.swift.
pem() {
    echo "-----BEGIN $1-----"
    { printf %b "$2" && cat; } | openssl base64
    echo "-----END $1-----"
}

# make_key PATH: does what `drillctl key new` does on Linux.
#
# macOS's openssl has no Ed25519, but its ssh-keygen has. Without a passphrase, OpenSSH's format (PROTOCOL.key) has the
# public key at byte 62, the private key at 161, and the public key again at 193.
make_key() (
    for file in "$1" "$1.pub"; do
        [ ! -e "$file" ] || die "cannot make the key $file: it exists and is never overwritten; name another"
    done
    umask 077
    folder=$(dirname -- "$1")
    { mkdir -p "$folder" && draft=$(mktemp -d "$folder/.key.XXXXXX"); } || die "cannot write to $folder"
    trap 'rm -rf "$draft"' EXIT
    ssh-keygen -q -t ed25519 -N '' -C '' -f "$draft/pair" || die "ssh-keygen could not make a key"
    bytes_of "$draft/pair" 62 >"$draft/public"
    { [ -s "$draft/public" ] && bytes_of "$draft/pair" 193 | cmp -s - "$draft/public"; } ||
        die "ssh-keygen wrote a key in an unknown format"
    bytes_of "$draft/pair" 161 |
        pem 'PRIVATE KEY' '\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20' >"$draft/key"
    pem 'PUBLIC KEY' '\x30\x2a\x30\x05\x06\x03\x2b\x65\x70\x03\x21\x00' <"$draft/public" >"$draft/key.pub"
    chmod 644 "$draft/key.pub"
    mv "$draft/key" "$1"
    mv "$draft/key.pub" "$1.pub"
    od -An -v -tx1 "$draft/public" | tr -d ' \n'
    echo
)

# Makes the key that `init` would otherwise make in the VM.
make_key_for_init() {
    if [ -e "$key_file" ] || any_exists "$project"/.gate/keys/*.pub; then return; fi
    make_key "$key_file" >/dev/null
    say "your new key $key_file signs evidence and approvals; keep a copy in a safe place"
}
