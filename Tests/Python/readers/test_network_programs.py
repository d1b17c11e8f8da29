"""OpenLDAP, Samba, BIND and Postfix, each with generated data and damages."""

import json
import re
from base64 import b64encode
from random import Random

import pytest
from packaged import Packaged, phrase, word


class OpenLDAP(Packaged):
    packages = ("slapd", "ldap-utils")
    folders = ("/etc/ldap", "/var/lib/ldap")
    command = "slapd -d 0 -h ldapi:/// -F /etc/ldap/slapd.d"
    is_ready = "ldap whoami"
    setup = "mkdir -p /run/slapd"
    commands = {
        "ldap": 'ldap$1 -Q -Y EXTERNAL -H ldapi:/// "${@:2}"',
        "change": r"""printf '%s\n' "dn: $1" 'changetype: modify' "${@:2}" | ldap modify""",
        "export-all": "for n in 0 1 2; do slapcat -n $n >/tmp/$n.ldif; done",
        "import-all": """set -e; down; rm -rf /etc/ldap/slapd.d /var/lib/ldap
            mkdir -p /etc/ldap/slapd.d /var/lib/ldap/{1,2}
            for n in 0 1 2; do slapadd -q -F /etc/ldap/slapd.d -n $n -l /tmp/$n.ldif; done; up""",
    }

    def write(self, number, entries):
        self.machine.run(f"cat >/tmp/{number}.ldif", "".join("\n".join(entry) + "\n\n" for entry in entries))

    def fill(self, random):
        root = "olcRootDN: gidNumber=0+uidNumber=0,cn=peercred,cn=external,cn=auth"
        settings = [
            ["dn: cn=config", "objectClass: olcGlobal", "olcIdleTimeout: 600"],
            [
                "dn: cn=module,cn=config",
                "objectClass: olcModuleList",
                "olcModuleLoad: back_mdb",
                "olcModuleLoad: refint",
            ],
            ["dn: cn=schema,cn=config", "objectClass: olcSchemaConfig"],
            *([f"include: file:///etc/ldap/schema/{name}.ldif"] for name in ("core", "cosine", "inetorgperson")),
            ["dn: olcDatabase={0}config,cn=config", "objectClass: olcDatabaseConfig", root],
        ]
        for n in (1, 2):
            database = f"olcDatabase={{{n}}}mdb,cn=config"
            settings += [
                [f"dn: {database}", "objectClass: olcMdbConfig", f"olcSuffix: o={n}", root]
                + [f"olcDbDirectory: /var/lib/ldap/{n}", "olcDbIndex: sn eq", "olcAccess: to * by self read"],
                [f"dn: olcOverlay=refint,{database}", "objectClass: olcRefintConfig", "olcRefintAttribute: owner"],
            ]
            people = [
                [f"dn: cn={k},o={n}", "objectClass: inetOrgPerson", f"sn: {word(random)}", f"title: {phrase(random)}"]
                + [f"userPassword: {word(random)}", f"jpegPhoto:: {b64encode(random.randbytes(90)).decode()}"]
                for k in range(random.choice([10, 520]))
            ]
            extensible = "objectClass: extensibleObject"
            others = [
                [f"dn: cn=group,o={n}", "objectClass: groupOfNames", *(f"member: cn={k},o={n}" for k in range(10))],
                [f"dn: cn=alias,o={n}", "objectClass: alias", extensible, f"aliasedObjectName: cn=0,o={n}"],
                [f"dn: cn=referral,o={n}", "objectClass: referral", extensible, "ref: ldap://localhost/o=3"],
            ]
            self.write(n, [[f"dn: o={n}", "objectClass: organization"], *people, *others])
        self.write(0, settings)
        self.machine.run("import-all")

    def restore(self, random):
        without_times = r"sed -Ei '/^(entryCSN|\w+Timestamp):/d' /tmp/?.ldif"
        self.machine.run(f"export-all; {random.choice([without_times, 'true'])}; import-all")

    def damages(self, random):
        yield "change cn=config 'replace: olcIdleTimeout' 'olcIdleTimeout: 1'"
        for n in (1, 2):
            one, other, third = (f"cn={k},o={n}" for k in random.sample(range(10), 3))
            database = f"olcDatabase={{{n}}}mdb,cn=config"
            yield from (f"ldap delete -M {name}" for name in (other, f"cn=alias,o={n}", f"cn=referral,o={n}"))
            for name in ("userPassword", "jpegPhoto", "title"):
                yield f"change {one} 'replace: {name}' '{name}: {word(random)}'"
            yield f"ldap modrdn -r {third} cn={word(random)}"
            yield f"change cn=group,o={n} 'delete: member' 'member: {one}'"
            yield from (f"change {database} 'delete: {name}'" for name in ("olcAccess", "olcDbIndex"))
            yield f"change olcOverlay={{0}}refint,{database} 'delete: olcRefintAttribute'"
            for edit in ("/^entryUUID/d", "/^userPassword/d", "/^dn: cn=9,/,$d"):
                yield f"export-all; sed -i '{edit}' /tmp/{n}.ldif; import-all"

    def oracle(self):
        found = self.machine.run("""search() { ldap search -LLL -M -o ldif-wrap=no -b "$@"; }
            search cn=config; for n in 1 2; do search o=$n '*' entryUUID; done""")
        return [(entry[0], line) for entry in map(str.splitlines, found.split("\n\n")) for line in entry]


class Samba(Packaged):
    packages = ("samba", "tdb-tools")
    folders = ("/var/lib/samba",)
    command = "smbd --foreground"
    is_ready = "ss -Hltn | grep :445"
    setup = r"""mkdir -p /etc/samba /run/samba /var/{log,cache}/samba /var/lib/samba/private
        printf '[global]\nload printers = no\nregistry shares = yes\n[family]\npath = /srv\n' >/etc/samba/smb.conf
        for n in 0 1 2; do echo "member$n:x:400$n:100::/:/bin/false" >>/etc/passwd; done"""
    commands = {"password": r"""printf '%s\n' $2 $2 | pdbedit -t -a -u $1 "${@:3}" """}

    def fill(self, random):
        users = "; ".join(f"password member{n} {word(random)} -f '{phrase(random)}'" for n in range(3))
        self.machine.run(f"""down; find /var/lib/samba -name '*.tdb' -delete; up; {users}
            net groupmap add ntgroup=Family unixgroup=users comment={word(random)}
            net sam rights grant member0 SeBackupPrivilege
            net sam policy set 'min password length' {random.randint(6, 8)}
            net conf addshare photos /srv writeable=y guest_ok=n '{phrase(random)}'
            sharesec family --replace S-1-5-32-545:ALLOWED/0/READ""")

    def restore(self, random):
        self.machine.run("""files=$(find /var/lib/samba -name '*.tdb'); tdbbackup.tdbtools $files
            down; for file in $files; do mv $file.bak $file; done; up""")

    def damages(self, random):
        for change in ("-x", "-c '[D]'", "-f Other", "-S logon.bat", "-D H:", "-U 7000", "-K 2000000000"):
            yield f"pdbedit -u member{random.randrange(3)} {change}"
        for name in ("private/passdb", "private/secrets", "group_mapping", "account_policy", "registry", "share_info"):
            yield f"down; rm /var/lib/samba/{name}.tdb; up"
        yield f"printf 'new-password\\nnew-password\\n' | smbpasswd -s member{random.randrange(3)}"
        yield "net setlocalsid S-1-5-21-1-2-3"
        yield "net groupmap delete ntgroup=Family"
        yield "net sam rights revoke member0 SeBackupPrivilege"
        yield "net sam policy set 'min password length' 1"
        yield "net conf setparm photos 'guest ok' yes"
        yield "net conf delshare photos"
        yield "sharesec family --replace S-1-1-0:ALLOWED/0/FULL"

    def oracle(self):
        return self.lines("""tdbdump /var/lib/samba/private/passdb.tdb | paste - - - - | grep USER_ || true
            net getlocalsid; net groupmap list; net conf list; net sam policy show 'min password length'
            net sam rights list SeBackupPrivilege; sharesec family --view""")


class BIND(Packaged):
    packages = ("bind9", "bind9-dnsutils")
    folders = ("/var/lib/bind",)
    command = "named -g -4 -n 1"
    is_ready = "rndc status && grep ' running$' /tmp/server.log"
    zones = {
        "plain": "",
        "dynamic": "update-policy local;",
        "signed": "update-policy local; dnssec-policy default;",
        "inline": "update-policy local; dnssec-policy default; inline-signing yes;",
    }
    setup = "mkdir -p /run/named /var/lib/bind && rndc-confgen -a"
    commands = {
        "update": r"""{ printf 'update %s\n' "$@"; echo send; } | nsupdate -4 -l""",
        "await": 'until dig @127.0.0.1 +short "$@" | grep .; do sleep 0.05; done',
    }

    def fill(self, random):
        run = self.machine.run
        self.records = {
            "A": f"192.0.2.{random.randrange(256)}",
            "AAAA": f"2001:db8::{random.randrange(9999)}",
            "TXT": f'"{phrase(random)}"',
            "MX": "10 ns",
            "SRV": "0 5 389 ns",
            "CAA": f'0 issue "{word(random)}"',
            "SSHFP": f"4 2 {random.randbytes(32).hex()}",
            "TLSA": f"3 1 1 {random.randbytes(32).hex()}",
            "TYPE999": r"\# 2 abcd",
        } | {kind: f"{word(random)}.example." for kind in ("CNAME", "DNAME", "NS", "PTR")}
        text = "$TTL 300\n@ SOA ns admin 1 3600 600 86400 300\n@ NS ns\nns A 127.0.0.1\n"
        text += "".join(f"my-{kind} {kind} {value}\n" for kind, value in self.records.items())
        settings = 'options { directory "/var/lib/bind"; dnssec-validation no; notify no; allow-new-zones yes;'
        settings += " allow-transfer { localhost; }; };\n"
        for zone, more in self.zones.items():
            settings += f'zone "{zone}.test" {{ type primary; file "{zone}"; {more} }};\n'
        run("cat >/etc/bind/named.conf", settings)
        run(f"down; cd /var/lib/bind; rm -f *; tee added {' '.join(self.zones)}; up", text)
        run(f"""rndc addzone added.test '{{ type primary; file "added"; update-policy local; }};'
            await signed.test NSEC; await inline.test NSEC
            for zone in added dynamic signed inline; do update "add new.$zone.test 60 TXT {word(random)}"; done
            await new.inline.test TXT""")

    def restore(self, random):
        self.machine.run(f"""rndc sign signed.test; rndc {random.choice(["sync", "sync -clean"])}; down
            tar -cf /tmp/backup.tar /var/lib/bind; rm /var/lib/bind/*; tar -xf /tmp/backup.tar; up""")

    def damages(self, random):
        for kind in self.records:
            yield f"update 'delete my-{kind}.{random.choice(['added', 'dynamic', 'signed'])}.test {kind}'"
        yield f"update 'add my-A.dynamic.test 5 A {self.records['A']}'"
        yield "update 'add dynamic.test 300 SOA ns.dynamic.test admin.dynamic.test 999 1 1 1 1'"
        yield from (f"rndc delzone {zone}.test" for zone in ("added", "plain", "inline"))
        yield from (f"rm /var/lib/bind/K{zone}.*.private" for zone in ("signed", "inline"))
        for edit in ("rm dynamic.jnl; cp plain dynamic", "rm *.nzd", "echo broken >>dynamic", "rm Ksigned.*"):
            yield f"down; cd /var/lib/bind; {edit.replace('rm ', 'rm -f ')}; up"

    def oracle(self):
        transfers = " ".join(f"{zone}.test AXFR" for zone in ("added", *self.zones))
        for line in self.lines(f"dig @127.0.0.1 +noall +answer {transfers}; grep -r ^PrivateKey /var/lib/bind || true"):
            if not re.search(r"^;|\s(RRSIG|NSEC|TYPE65534)\s", line):
                yield re.sub(r"(\sSOA\s\S+ \S+) \d+", r"\1", line)


class Postfix(Packaged):
    packages = ("postfix",)
    folders = ("/var/lib/postfix", *(f"/var/spool/postfix/{name}" for name in ("deferred", "defer", "hold")))
    command = "/usr/lib/postfix/sbin/master"
    is_ready = "ps -C qmgr -o state= | grep S"
    setup = r"""sed -i '/^post\(fix\|drop\):/d' /etc/passwd /etc/group
        echo postfix:x:4000:4000::/:/bin/false >>/etc/passwd; printf 'postfix:x:4000:\npostdrop:x:4001:\n' >>/etc/group
        grep -v '^smtp .*inet' /usr/share/postfix/master.cf.dist >/etc/postfix/master.cf
        printf '%s\n' compatibility_level=3.6 myhostname=home.test 'relayhost=[127.0.0.1]:2525' defer_transports=smtp \
            in_flow_delay=0 >/etc/postfix/main.cf
        # Postfix waits until a file of settings is two seconds old.
        sed -Ei 's/^(\w\S*(\s+\S+){3}\s+)y/\1n/' /etc/postfix/master.cf; touch -d yesterday /etc/postfix/*.cf
        cd /var/spool/postfix; chown postfix /var/lib/postfix; mkdir pid
        install -d -o postfix active bounce corrupt defer{,red} flush hold incoming maildrop private public saved trace
        up"""
    commands = {
        "file-of": "grep -rl sender$1@ /var/spool/postfix/{deferred,hold} | head -n 1 | grep .",
        "id-of": "basename $(file-of $1)",
        "settle": """cd /var/spool/postfix; postkick public pickup W; postkick public qmgr I
            while find maildrop incoming active -type f 2>&1 | grep -q .; do sleep 0.05; done""",
    }

    def fill(self, random):
        self.machine.run("postsuper -d ALL")
        for n in range(8):
            recipients = " ".join(f"to-{word(random)}@far.test" for _ in range(random.randint(1, 3)))
            # A message can quote what postcat prints.
            body = random.choice([phrase(random) * 99, "*** ENVELOPE RECORDS hold/1 ***", "*** HEADER EXTRACTED 1 ***"])
            text = f"Subject: head-{word(random)}\n\n{body}\nReceived: body-{word(random)}\n"
            self.machine.run(f"sendmail -f sender{n}@home.test {recipients}", text)
        self.machine.run("settle; for n in 0 1 2; do id-of $n; done | postsuper -h -")

    def restore(self, random):
        self.machine.run(f"""down; cd /var/spool/postfix; cp -a deferred defer hold /tmp
            rm -r deferred defer hold; mv /tmp/{{deferred,defer,hold}} .; postsuper -s; up
            postsuper -r $(id-of {random.randrange(3, 8)}); settle""")

    def damages(self, random):
        for n in random.sample(range(8), 4):
            yield f"postsuper -d $(id-of {n})"
            yield f"postsuper {'-H' if n < 3 else '-h'} $(id-of {n}); settle"
            yield f"cp -p $(file-of {n}) /var/spool/postfix/hold/ABCDEF{n}"
            for part in ("head-", "body-", "to-", "sender"):
                yield f"file=$(file-of {n}); sed 's/{part}./{part}X/g' $file >/tmp/edited; cat /tmp/edited >$file"
        yield "postsuper -d ALL hold"

    def oracle(self):
        for one in map(json.loads, self.lines("postqueue -j")):
            yield one["queue_name"] == "hold", one["sender"], *sorted(to["address"] for to in one["recipients"])
        yield from set(self.lines("grep -rahoE '(head|body)-.{8}' /var/spool/postfix/{deferred,hold} || true"))


@pytest.mark.parametrize("subject", [OpenLDAP, Samba, BIND, Postfix])
def test_generated(generate, subject):
    generate(subject)


def test_bind_keeps_the_users_own_dump_and_needs_its_key(machine):
    bind = BIND(machine)
    bind.start()
    bind.fill(Random(0))
    assert machine.read("programs")["dump of BIND, zone plain.test"]["count"] == 16
    machine.run("cd /var/lib/bind; test ! -e named_dump.db; echo mine >named_dump.db")
    assert machine.read("programs").unread == []
    machine.run("rm /etc/bind/rndc.key")
    assert "It needs its key" in machine.read("programs").unread[0]
    assert machine.run("cat /var/lib/bind/named_dump.db*") == "mine\n"
