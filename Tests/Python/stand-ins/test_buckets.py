"""What real clients expect of S3. Any server behind buckets.sh must pass this."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from gitops.admission import AUTHORITY_VARIABLES

SOURCES = Path(__file__).parents[3] / "Sources"
KEYS = ("address", "scheme", "host", "port", "name", "accessKey", "secretKey")
BUCKETS = [
    ("10.77.0.252", "https", "s3.example.org", 443, "copies", "notes", "made-up"),
    ("10.77.0.252", "https", "s3.example.org", 443, "photos", "album", "a longer/secret+key"),
    ("10.77.0.251", "http", "nas.example.org", 9000, "nearby", "notes", "made-up"),
]
AWS = "aws --endpoint-url https://s3.example.org"


@pytest.fixture(scope="module")
def run(network, conda):
    """Runs a script with the variables that a pod gets."""
    server = re.search(r"conda: (\S+)", (SOURCES / "Formats/DrillManifest/BucketEntry.swift").read_text())[1]
    make_venv = ["bash", "Scripts/dev/python-venv.sh", "awscli", "Tests/Python/stand-ins/requirements.txt"]
    awscli = subprocess.check_output(make_venv, cwd=SOURCES.parent, text=True).strip()
    network.variables |= dict.fromkeys(AUTHORITY_VARIABLES, f"{network.folder}/ca.pem") | {
        "PATH": f"{conda(server)}:{awscli}/bin:/usr/sbin:/usr/bin",
        "BUCKETS": json.dumps([dict(zip(KEYS, one, strict=True)) for one in BUCKETS]),
        "AWS_ACCESS_KEY_ID": "notes",
        "AWS_SECRET_ACCESS_KEY": "made-up",
        "AWS_DEFAULT_REGION": "eu-west-3",
        "AWS_EC2_METADATA_DISABLED": "true",
    }
    (network.folder / "hosts").write_text("".join(f"{one[0]} {one[2]} {one[4]}.{one[2]}\n" for one in BUCKETS))
    network.run("mount --bind hosts /etc/hosts; ip link add br0 up type bridge; echo text >file")
    network.serve(f"bash {SOURCES}/Lab/Provisioning/Buckets/buckets.sh 100", until="ss -Hltn src 10.77.0.252 | grep .")

    def output(script, fails=False):
        done = network.call(script)
        assert bool(done.returncode) == fails, done.stdout + done.stderr
        return (done.stderr if fails else done.stdout).strip()

    return output


def test_keys_are_listed_in_byte_order_so_a_second_sync_does_nothing(run):
    run("mkdir -p tree/db; touch -d yesterday tree/{db/x,db-1.sql,db.sql,db0}")
    sync = f"{AWS} s3 sync --delete tree s3://copies/tree"
    assert run(sync).count("upload:") == 4
    assert run(sync) == ""


def test_an_upload_makes_no_bucket(run):
    assert "NoSuchBucket" in run(f"{AWS} s3 cp file s3://copise/file", fails=True)


def test_an_endpoint_has_only_its_own_buckets(run):
    assert run("aws --endpoint-url http://nas.example.org:9000 s3 ls").split()[2:] == ["nearby"]


def test_a_prefix_ends_with_its_last_object(run):
    run(f"{AWS} s3 cp file s3://photos/monday/db/file; {AWS} s3 rm s3://photos/monday/db/file")
    assert run(f"{AWS} s3 ls s3://photos") == ""


def test_each_key_needs_its_own_secret(run):
    assert "SignatureDoesNotMatch" in run(f"AWS_ACCESS_KEY_ID=album {AWS} s3 ls", fails=True)
    assert "photos" in run(f"AWS_ACCESS_KEY_ID=album AWS_SECRET_ACCESS_KEY='{BUCKETS[1][-1]}' {AWS} s3 ls")


def test_an_encrypted_upload_in_parts_is_read_by_a_presigned_url(run):
    run(f"head -c 9M /dev/urandom >large; {AWS} s3 cp --sse AES256 --acl private large s3://copies/large")
    assert run(f'curl -fsS "$({AWS} s3 presign s3://copies/large)" | cksum') == run("cksum <large")


def test_curl(run):
    curl = "curl -sS --fail-with-body --aws-sigv4 aws:amz:auto:s3 -u notes:made-up https://s3.example.org/copies/curl"
    assert run(f"{curl} -T file; {curl}") == "text"


@pytest.mark.parametrize("provider", ["AWS", "GCS", "Minio", "Other"])
@pytest.mark.parametrize("release", ["Debian's", "1.73.3"])
def test_rclone_uploads_a_single_file(run, conda, release, provider):
    program = "rclone" if release == "Debian's" else conda(f"rclone={release}") / "rclone"
    rclone = f"{program} --retries 1 --s3-env-auth --s3-provider {provider} --s3-endpoint https://s3.example.org"
    place = f":s3:copies/{provider}-{release[0]}"
    assert run(f"{rclone} copyto file {place}; {rclone} cat {place}") == "text"


def test_restic(run):
    restic = "RESTIC_PASSWORD=x restic --quiet --no-cache --repo s3:https://s3.example.org/copies/restic"
    assert run(f"{restic} init >&2; {restic} backup file; {restic} dump latest file") == "text"
