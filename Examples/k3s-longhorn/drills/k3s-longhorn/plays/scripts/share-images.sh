#!/bin/bash
# share-images.sh NODE... <MANIFESTS: gives each node the images that the manifests name, and those that another node has.
# Prints a line for each. An image is pulled only if no earlier build has kept it, since Docker Hub counts all pulls of an address.
set -euo pipefail

kept=/images/pulled
platform=linux/$(ssh -n "$1" dpkg --print-architecture)

images() { ssh "$1" sudo k3s ctr --namespace=k8s.io images "${@:2}"; }
archive_of() { echo "$kept/${1//\//+}.tar"; }

# An image that has a tag is listed by its digest too, and needs no second archive.
names_on() {
    images "$1" list </dev/null | awk '
        NR == 1 || /^sha256:/ { next }
        $1 ~ /@/ { by_digest[$1] = $3; next }
        { print $1; has_tag[$3] }
        END { for (name in by_digest) if (!(by_digest[name] in has_tag)) print name }'
}

# Longhorn names most of its images in arguments and variables. containerd spells out Docker Hub's name.
names_in_manifests() {
    sed -nE 's,^ *(- )?(image: |value: )?"?([a-z0-9.-]+(/[a-z0-9._-]+)+:v?[0-9][A-Za-z0-9._-]*)"?$,\3,p' |
        sed -E 's,^[^./]+/,docker.io/&,'
}

# keep NODE NAME: the archive appears whole or not at all. A node cannot export a layer that it had already in another form.
keep() {
    local part
    [ ! -e "$(archive_of "$2")" ] || return 0
    part=$(mktemp "$kept/part.XXXXXX")
    if images "$1" export --platform="$platform" - "$2" </dev/null >"$part"; then mv "$part" "$(archive_of "$2")"; else rm "$part"; fi
}

wanted=$(names_in_manifests)
declare -A present
for node in "$@"; do
    present[$node]=$(names_on "$node")
    wanted+=$'\n'${present[$node]}
    for name in ${present[$node]}; do keep "$node" "$name"; done
done

for name in $(sort -u <<<"$wanted"); do
    for node in "$@"; do
        if grep -qxF "$name" <<<"${present[$node]}"; then
            continue
        elif [ -e "$(archive_of "$name")" ]; then
            images "$node" import --platform="$platform" - <"$(archive_of "$name")" >/dev/null
            echo "$node: copied $name"
        else
            ssh -n "$node" sudo k3s crictl pull "$name" >/dev/null
            keep "$node" "$name"
            echo "$node: pulled $name"
        fi
    done
done
