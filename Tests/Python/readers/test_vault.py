"""With Vault, and with OpenBao, which the set-up for tests installs and which has Vault's API."""

import json
from random import Random

import cluster_tools
import generator
import pytest

ADDRESS = "http://127.0.0.1:8200"
KEYS = "/safe/.company/lab/cluster-keys.json"
SETTINGS = """storage "raft" { path = "/srv/vault", performance_multiplier = 1 }
listener "tcp" { tls_disable = true }
api_addr = "http://127.0.0.1:8200"
cluster_addr = "https://127.0.0.1:8201"
"""
LOGIN = f"export VAULT_ADDR={ADDRESS} VAULT_TOKEN=$(jq -r .root_token {KEYS})\n"
UNSEAL = f"""jq '{{key: .keys[0]}}' {KEYS} | curl -fsS {ADDRESS}/v1/sys/unseal -d @-
until curl -fs {ADDRESS}/v1/sys/health; do sleep 0.1; done"""
# Takes one request on each line, and prints its status and its answer.
CLIENT = f"""import http.client, json, sys
connection, token = http.client.HTTPConnection("127.0.0.1", 8200), json.load(open("{KEYS}"))["root_token"]
for method, path, body in map(json.loads, sys.stdin):
    connection.request(method, "/v1/" + path, body and json.dumps(body), {{"X-Vault-Token": token}})
    response = connection.getresponse()
    print(json.dumps([response.status, json.loads(response.read() or "{{}}")]), flush=True)
"""
ENGINES = ("kv-v2", "kv", "database", "transit", "pki", "ssh", "totp", "aws", "kubernetes")
LOGINS = ("approle", "userpass", "kubernetes", "jwt", "ldap")


def start(machine, program, settings=""):
    machine.run("mkdir /srv/vault; cat >/tmp/vault.hcl", SETTINGS + settings)
    machine.serve(f"exec {program} server -config /tmp/vault.hcl", until=f"curl -s {ADDRESS}")
    machine.run(f"""mkdir -p $(dirname {KEYS})
        curl -fsS {ADDRESS}/v1/sys/init -d '{{"secret_shares": 1, "secret_threshold": 1}}' >{KEYS}
        {UNSEAL}""")


@pytest.fixture
def vault(machine):
    start(machine, "bao")
    return machine


def written(random):
    """What an operator writes, by its path. Each call draws other values. Vault connects to none of these servers."""

    def word():
        return "".join(random.choices("abcdefgh", k=8))

    def number():
        return random.randrange(100, 9000)

    def token():
        return {"token_policies": [word()], "token_ttl": number()}

    database = {"plugin_name": "postgresql-database-plugin", "verify_connection": False}
    accounts = {"bound_service_account_names": [word()], "bound_service_account_namespaces": [word()]}
    return {
        "sys/policies/acl/app": {"policy": f'path "{word()}" {{ capabilities = ["read"] }}'},
        "sys/policies/password/app": {"policy": f'length = 9\nrule "charset" {{ charset = "{word()}" }}'},
        "sys/quotas/rate-limit/app": {"path": "totp/", "rate": number()},
        "sys/config/cors": {"allowed_origins": [word()]},
        "sys/config/auditing/request-headers/app": {"hmac": True},
        "sys/mounts/database/tune": {"default_lease_ttl": number(), "description": word()},
        "sys/auth/userpass/tune": {"default_lease_ttl": number(), "audit_non_hmac_request_keys": [word()]},
        "auth/approle/role/app": token() | {"secret_id_num_uses": number()},
        "auth/approle/role/app/role-id": {"role_id": word()},
        "auth/userpass/users/ann": token() | {"password": "hunter222"},
        "auth/kubernetes/config": {"kubernetes_host": f"https://127.0.0.1:{number()}", "disable_local_ca_jwt": True},
        "auth/kubernetes/role/app": token() | accounts,
        "auth/jwt/role/app": {"role_type": "jwt", "user_claim": word(), "bound_claims": {"id": word()}},
        "auth/ldap/groups/staff": {"policies": [word()]},
        "auth/token/roles/app": {"allowed_policies": [word()], "token_period": number()},
        "identity/entity/name/ann": {"policies": [word()], "metadata": {"id": word()}},
        "identity/group/name/staff": {"policies": [word()]},
        "identity/oidc/scope/app": {"description": word()},
        "database/config/db": database | {"connection_url": f"host=/run/{word()}", "allowed_roles": [word()]},
        "database/roles/app": {"db_name": word(), "creation_statements": [word(), word()], "default_ttl": number()},
        "pki/roles/app": {"allowed_domains": [word()], "ttl": number()},
        "pki/config/urls": {"issuing_certificates": [f"http://127.0.0.1/{word()}"]},
        "ssh/roles/app": {"key_type": "ca", "allow_user_certificates": True, "allowed_users": word()},
        "totp/keys/ann": {"key": "GEZDGNBVGY3TQOJQ", "issuer": word(), "period": number()},
        "aws/roles/app": {"credential_type": "iam_user", "iam_groups": [word()]},
        "kubernetes/roles/app": {"allowed_kubernetes_namespaces": [word()], "service_account_name": word()},
        "kv/team/app": {"password": "hunter222"},
        "kv-v2/config": {"max_versions": number()},
        "kv-v2/data/team/app": {"data": {word(): "hunter222"}},
        "kv-v2/data/deep": {"data": {"db": {word(): "hunter222"}}},
        "kv-v2/metadata/deep": {"custom_metadata": {"owner": word()}, "max_versions": number()},
    }


class Vault(generator.Subject):
    """The oracle reads back the paths that were written, with the secrets' values, and uses the keys."""

    readers = ("vault",)
    request = {"vault": ADDRESS}
    mounts = [f"sys/mounts/{name}" for name in ENGINES] + [f"sys/auth/{name}" for name in LOGINS]
    # The requests that make a key, and the path that deletes it.
    keys = {
        "transit/keys/app": [("transit/keys/app", {}), ("transit/keys/app/config", {"deletion_allowed": True})],
        "pki/root": [("pki/root/generate/internal", {"common_name": "ca", "key_type": "ec"})],
        "ssh/config/ca": [("ssh/config/ca", {"key_type": "ed25519"})],
    }

    def start(self):
        cluster_tools.install(self.machine, "vault", "vault")
        start(self.machine, "/usr/local/vault", "disable_mlock = true")
        self.client = self.machine.open(f"exec python3 -IS -c '{CLIENT}'")

    def ask(self, method, path, body=None, check=False):
        print(json.dumps([method, path, body or None]), file=self.client.stdin)
        status, answer = json.loads(self.client.stdout.readline())
        assert status < 300 or not check, (path, answer)
        return answer.get("data") or {} if status == 200 else {}

    def wait(self):
        self.machine.run(f"""{LOGIN} until curl -fs --oauth2-bearer $VAULT_TOKEN {ADDRESS}/v1/kv-v2/config
            do sleep 0.05; done""")

    def configure(self, mounts, keys=()):
        for path in ("identity/entity/name/ann", "identity/group/name/staff", *mounts):
            self.ask("DELETE", path)
        for path in mounts:
            self.ask("POST", path, {"type": path.split("/")[2]}, check=True)
        self.wait()
        for path, body in [*keys, *self.written.items()]:
            self.ask("POST", path, body, check=True)
        ann, login = self.ask("GET", "identity/entity/name/ann")["id"], self.ask("GET", "sys/auth/userpass")["accessor"]
        self.ask("POST", "identity/entity-alias", {"name": "ann", "canonical_id": ann, "mount_accessor": login}, True)
        self.ask("POST", "identity/group/name/staff", {"member_entity_ids": [ann]}, check=True)

    def fill(self, random):
        self.written = written(random)
        self.configure(self.mounts, sum(self.keys.values(), []))
        self.encrypted = self.ask("POST", "transit/encrypt/app", {"plaintext": "YQ=="}, check=True)

    def restore(self, random):
        """By a snapshot, or as OpenTofu would: all but the keys is made again."""
        if random.random() < 0.5:
            return self.configure([path for path in self.mounts if not path.endswith(("transit", "pki", "ssh"))])
        curl = f"{LOGIN} curl -fsS --oauth2-bearer $VAULT_TOKEN {ADDRESS}/v1/sys/storage/raft/snapshot"
        self.machine.run(f"{curl} -o /tmp/snapshot")
        for path in self.mounts:
            self.ask("DELETE", path)
        self.machine.run(f"{curl} --data-binary @/tmp/snapshot")
        self.wait()

    def damages(self, random):
        found = [[("DELETE", path)] for path in [*self.written, *self.keys, *random.sample(self.mounts, 4)]]
        found += [[("DELETE", path), *(("POST", *one) for one in requests)] for path, requests in self.keys.items()]
        for path, other in written(random).items():
            body = self.written[path]
            found += [[("POST", path, body | {key: value})] for key, value in other.items() if value != body[key]]
        return map(json.dumps, found)

    def apply(self, damage):
        for request in json.loads(damage):
            self.ask(*request)

    def oracle(self):
        for path, body in self.written.items():
            # The settings of a deleted secret are no further loss.
            stored = self.ask("GET", path.replace("/metadata/", "/data/")) and self.ask("GET", path)
            stored |= stored.get("connection_details", {}) | stored.get("app", {})
            yield from ((path, key, json.dumps(stored[key])) for key in body if stored.get(key))
        yield from self.ask("POST", "transit/decrypt/app", self.encrypted).items()
        yield from self.ask("GET", "ssh/config/ca").items()
        yield from filter(None, [self.ask("GET", "pki/cert/ca").get("certificate")])


def test_generated(generate):
    generate(Vault)


def test_roles_settings_and_keys_are_named_and_a_login_or_a_rotation_loses_nothing(machine):
    vault = Vault(machine)
    vault.start()
    vault.fill(Random(0))
    vault.ask("POST", "kv-v2/data/db", {"data": {"user": "ann", "password": "hunter222"}})
    before = machine.read("vault", vault=ADDRESS)
    vault.ask("POST", "transit/keys/app/rotate", check=True)
    vault.ask("POST", "auth/userpass/login/ann", {"password": "hunter222"}, check=True)
    vault.ask("POST", "kv-v2/data/db", {"data": {"user": "ann"}})
    vault.ask("POST", "auth/kubernetes/role/app", {"bound_service_account_names": ["*"]})
    vault.ask("POST", "identity/group/name/staff", {"member_entity_ids": []})
    vault.ask("DELETE", "database/roles/app")
    assert before.lost_in(machine.read("vault", vault=ADDRESS)) == {
        "secret kv-v2/db": ["key password"],
        "definition of auth/kubernetes/role/app": ["setting bound_service_account_names"],
        "definition of identity/group/name/staff": ["setting member_entity_ids"],
        "definition of identity/entity/name/ann": ["setting direct_group_ids", "setting group_ids"],
        "definition of database/roles/app": ["all"],
    }
    assert "hunter222" not in json.dumps(before)


def test_a_deleted_secret_is_lost_although_it_is_still_listed(vault):
    vault.run(f"""{LOGIN} bao secrets enable kv-v2; bao policy write app - <<<'path "a" {{ capabilities = ["read"] }}'
        until bao kv put kv-v2/app/kept a=1; do :; done; bao kv put kv-v2/app/deleted a=1""")
    damage = f"""{LOGIN} bao kv delete kv-v2/app/deleted; bao policy write app - <<<'path "b" {{ policy = "read" }}'"""
    assert vault.losses(damage, "vault", vault=ADDRESS) == {
        "policy app": ["content"],
        "secret kv-v2/app/deleted": ["all"],
    }


@pytest.mark.parametrize("version", [1, 2])
def test_a_secret_must_come_back_with_its_values(vault, version):
    vault.run(f"""{LOGIN} bao secrets enable -version={version} kv
        until bao kv put kv/same a=1; do :; done; bao kv put kv/wrong a=1 b=2""")
    damage = f"{LOGIN} bao kv put kv/same a=1; bao kv put kv/wrong a=1 b=3"
    assert vault.losses(damage, "vault", vault=ADDRESS) == {"secret kv/wrong": ["key b"]}


def test_the_server_may_get_another_address_and_an_issuer_that_was_set_must_stay(vault):
    vault.run(f"{LOGIN} bao write identity/oidc/provider/own issuer=https://login.lab.test")
    before = vault.read("vault", vault=ADDRESS)
    vault.run(f"{LOGIN} bao write identity/oidc/provider/own issuer=; pkill -x bao; while pgrep -x bao; do :; done")
    vault.serve("BAO_API_ADDR=http://127.0.0.2:8200 exec bao server -config /tmp/vault.hcl", until=f"curl -s {ADDRESS}")
    vault.run(UNSEAL)
    lost = before.lost_in(vault.read("vault", vault=ADDRESS))
    assert lost == {"definition of identity/oidc/provider/own": ["setting issuer"]}


def test_its_storage_is_one_item_and_without_a_token_it_is_not_read(vault):
    vault.run(f"rm {KEYS}")
    read = vault.read("vault", "folders", vault=ADDRESS, folders=["/srv/vault"])
    assert sorted(read) == ["folder /srv/vault", "server Vault"]
    assert (
        read["folder /srv/vault"]["server"] == "vault: server Vault"
        and "no root token" in read["server Vault"]["doubt"]
    )


def test_the_durations_of_a_role_are_kept_and_a_secret_s_values_are_not(vault):
    vault.run(f"""{LOGIN} bao auth enable approle; bao write auth/approle/role/app token_max_ttl=1h
        bao secrets enable kv; bao write kv/app lifetime=47h""")
    read = vault.read("vault", vault=ADDRESS, isForChange=True)
    assert read["definition of auth/approle/role/app"]["plainValues"]["setting token_max_ttl"] == "3600"
    assert "47h" not in json.dumps(read)
