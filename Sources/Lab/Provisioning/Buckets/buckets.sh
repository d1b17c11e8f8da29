#!/bin/bash
# buckets.sh MEBIBYTES: serves buckets of this size inside a sandbox, with one server for each address. BUCKETS is a JSON list
# of {address, scheme, host, port, name, accessKey, secretKey}. The certificates and the objects are in the current folder,
# which a checkpoint keeps.
set -euo pipefail
quota=$(($1 << 20))
unprivileged=(setpriv '--bounding-set=-all,+net_bind_service' --inh-caps=-all)

# each FILTER [SEPARATOR]: the distinct values of a jq filter for all buckets.
each() { jq --raw-output --arg between "${2:- }" "map($1) | unique | join(\$between)" <<<"$BUCKETS"; }

# The authority signs one certificate, and its key is not kept.
certify() {
    local new=(openssl req -config /dev/null -x509 -days 3650 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc) authority
    authority=$("${new[@]}" -keyout - -subj "/CN=The sandbox's buckets" \
        -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign)
    mkdir -p tls
    "${new[@]}" -keyout tls/private.key -out tls/public.crt -subj /CN=buckets \
        -CA <(echo "$authority") -CAkey <(echo "$authority") -addext extendedKeyUsage=serverAuth \
        -addext "subjectAltName=IP:127.0.0.1,$(each '"IP:\(.address)", "DNS:\(.host)", "DNS:\(.name).\(.host)"' ,)"
    openssl x509 <<<"$authority" >ca.pem
}

# put PATH FILE: a request of the server's administrator.
put() {
    curl --silent --show-error --fail-with-body --cacert ca.pem --aws-sigv4 aws:amz:us-east-1:s3 \
        --config - --header "x-amz-content-sha256: $(sha256sum <"$2" | cut -c-64)" \
        --request PUT --data-binary "@$2" "https://$server/$1" <<<"user = $MINIO_ROOT_USER:$MINIO_ROOT_PASSWORD"
}

make_keys_and_buckets() {
    local work bucket
    work=$(mktemp -d)
    mkdir "$work/iam-assets"
    # MinIO wants a secret of eight bytes. HMAC fills its key with zeros anyway, so these change no signature.
    jq 'INDEX(.accessKey) | map_values({status: "enabled", secretKey: (.secretKey | until(length >= 8; . + "\u0000"))})' \
        <<<"$BUCKETS" >"$work/iam-assets/users.json"
    jq 'INDEX(.accessKey) | map_values({policy: "readwrite"})' <<<"$BUCKETS" >"$work/iam-assets/user_mappings.json"
    python3 -Im zipfile --create "$work/keys.zip" "$work/iam-assets"
    put minio/admin/v3/import-iam "$work/keys.zip"
    printf '{"quota": %s, "quotatype": "hard"}' "$quota" >"$work/quota"
    for bucket in $(each .name); do
        put "$bucket" /dev/null
        put "minio/admin/v3/set-bucket-quota?bucket=$bucket" "$work/quota"
    done
}

# serve ADDRESS: for the buckets in BUCKETS. The address takes connections only once they can be used.
serve() {
    local server=127.0.0.1:$((19200 + ${1##*.})) is_new='' listener
    [ -d "$1" ] || is_new=yes
    MINIO_DOMAIN=$(each '.host | select(test("[a-z]"))' ,) \
        "${unprivileged[@]}" minio server --quiet --certs-dir "$PWD/tls" --address "$server" "$PWD/$1" &
    until curl --silent --fail --cacert ca.pem "https://$server/minio/health/cluster"; do
        kill -0 $! && sleep 0.05 || exit
    done
    [ -z "$is_new" ] || make_keys_and_buckets
    ip address replace "$1/32" dev br0
    local -A way=([https]=TCP4:$server [http]="OPENSSL:$server,verify=0")
    for listener in $(each '"\(.scheme):\(.port)"'); do
        "${unprivileged[@]}" socat -t 60 "TCP4-LISTEN:${listener#*:},bind=$1,fork,reuseaddr,nodelay,backlog=128" \
            "${way[${listener%:*}]},nodelay" &
    done
}

[ -e ca.pem ] || certify
MINIO_ROOT_PASSWORD=$(openssl rand -hex 16)
# Without this key, the server refuses an upload that asks for encryption.
MINIO_KMS_SECRET_KEY=sandbox:$(openssl dgst -sha256 -binary tls/private.key | base64)
export MINIO_ROOT_USER=sandbox-administrator MINIO_ROOT_PASSWORD MINIO_KMS_SECRET_KEY MINIO_BROWSER=off MINIO_UPDATE=off
for address in $(each .address); do
    BUCKETS=$(jq --arg address "$address" 'map(select(.address == $address))' <<<"$BUCKETS") serve "$address"
done
wait -n
