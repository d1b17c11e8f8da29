#!/bin/bash
# buckets.sh ADDRESS MEBIBYTES SCHEME://HOST:PORT/BUCKET...: serves these buckets inside a sandbox. IDENTITIES has their
# keys, as SeaweedFS reads them. The certificates and the objects are in the current folder, which a checkpoint keeps.
set -euo pipefail
address=$1 mebibytes=$2
shift 2

declare -A listeners
names=IP:$address domains=''
for url; do
    IFS=:/ read -r scheme _ _ host port bucket <<<"$url"
    listeners[$port]=TCP4-LISTEN:$port
    [ "$scheme" = http ] || listeners[$port]=OPENSSL-LISTEN:$port,pf=ip4,cert=server.pem,verify=0
    [ "$host" = "$address" ] || names+=,DNS:$host,DNS:$bucket.$host domains+=,$host
done

# The authority signs one certificate, and its key is not kept.
if [ ! -e ca.pem ]; then
    new=(openssl req -config /dev/null -x509 -days 3650 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout -)
    authority=$("${new[@]}" -subj "/CN=The sandbox's buckets" \
        -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign)
    "${new[@]}" -subj /CN=buckets -CA <(echo "$authority") -CAkey <(echo "$authority") \
        -addext extendedKeyUsage=serverAuth -addext "subjectAltName=$names" >server.pem
    openssl x509 <<<"$authority" >ca.pem
fi

ip address replace "$address/32" dev br0
mkdir -p objects /tmp/buckets
echo "$IDENTITIES" >/tmp/buckets/identities.json
unprivileged=(setpriv '--bounding-set=-all,+net_bind_service' --inh-caps=-all)

# The server takes some seconds to start, and no restore waits for that. Requests do, until ready.sock exists.
for listener in "${listeners[@]}"; do
    "${unprivileged[@]}" socat -t 60 "$listener,bind=$address,fork,reuseaddr,nodelay,backlog=128" \
        UNIX-CONNECT:/tmp/buckets/ready.sock,retry=600,interval=0.1 &
done
# Each bucket needs a volume of its own, and so does the server's log.
WEED_MASTER_VOLUME_GROWTH_COPY_1=1 "${unprivileged[@]}" weed server -dir=objects -ip=127.0.0.1 \
    -master.port=19401 -volume.port=19402 -filer.port=19403 -s3.port=19404 -s3.port.iceberg=0 \
    -master.volumeSizeLimitMB=256 -volume.max=$((mebibytes / 256 + $# + 1)) -volume.minFreeSpace=1GiB \
    -filer -s3 -s3.config=/tmp/buckets/identities.json -s3.domainName="${domains#,}" \
    -s3.localSocket=/tmp/buckets/starting.sock &

ask=(curl --silent --show-error --output /dev/null)
"${ask[@]}" --retry 60 --retry-delay 1 --retry-all-errors --unix-socket /tmp/buckets/starting.sock http://localhost/
for url; do
    folder=http://127.0.0.1:19403/buckets/${url##*/}/
    "${ask[@]}" --fail "$folder" || "${ask[@]}" --fail --request POST "$folder"
done
ln /tmp/buckets/starting.sock /tmp/buckets/ready.sock
wait -n
