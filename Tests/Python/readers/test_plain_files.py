"""Generated damages to the plain files of a data folder."""

import shlex

import generator

NAMES = ["a", "with space", "é", "-dash", "new\nline", ".hidden", "Cargo.lock", "tmp", "cache", "a.db-wal", "000001"]
# One line for each property of each file. Times are left out, since a new one is only a warning.
# The survey does not compare pipes, the owner of a link, or whether two names are one file.
ORACLE = r"""cd /srv/data
    find . -printf '%p is %y of %u:%g, %m, to %l\0'; find . -type f -exec md5sum -z {} +
    getfattr -RPhd -m - . | awk '/^# file/ { file = $0; next } NF { printf "%s %s%c", file, $0, 0 }'
"""


class Files(generator.Subject):
    readers = ("folders",)
    request = {"folders": ["/srv/data"]}

    def start(self):
        pass

    def fill(self, random):
        self.folders = [".", "./empty", *(shlex.quote(f"./in/{name}") for name in random.sample(NAMES, 3))]
        self.files = [
            f"{folder}/{shlex.quote(name)}" for folder in self.folders[2:] for name in random.sample(NAMES, 3)
        ]
        self.files += [r"$'./latin\xe9'"]
        script = [f"rm -rf /srv/data; mkdir /srv/data; cd /srv/data; mkdir -p {' '.join(self.folders)}"]
        for file in self.files:
            script += [f"echo {random.random()} >{file}; truncate -s {random.choice([0, 9, 9, 2 << 20])} {file}"]
        for path in self.files + self.folders:
            ways = ["chown nobody", "chgrp 4321", "chmod g+s", "setfacl -m u:nobody:r", "setfattr -n user.tag -v a"]
            script += [f"{way} {path}" for way in random.sample(ways, 2)]
        script += ["setfacl -dm g:nogroup:rx empty; ln -s in link; ln -s nowhere dangling"]
        self.machine.run("\n".join([*script, "echo a >first; ln first second"]))

    def restore(self, random):
        tar = "tar --acls --xattrs --sparse"
        way = random.choice([f"{tar} -C /tmp -c data | {tar} -C /srv -x", "cp -a /tmp/data /srv"])
        self.machine.run(f"rm -rf /tmp/data; mv /srv/data /tmp; {way}")

    def damages(self, random):
        of_any = ["chown daemon @", "chgrp daemon @", "chmod o+w @", "chmod g-s @", "setfacl -b @", "rm -r @"]
        of_any += ["setfacl -x u:nobody @", "setfattr -x user.tag @", "setfattr -n user.tag -v b @", "mv @ @.old"]
        of_files = ["truncate -cs -1 @", "truncate -cs 0 @", "mv @ /tmp/a; ln -s /tmp/a @", "rm @; mkdir @"]
        of_files += ["touch -r @ /tmp/time; test -s @; printf x | dd of=@ conv=notrunc; touch -r /tmp/time @"]
        found = [way.replace("@", random.choice(self.files)) for way in of_any + of_files]
        found += [way.replace("@", random.choice(self.folders)) for way in of_any]
        found += ["ln -sfn empty link", "rm link; cp -a in link", "rm dangling"]
        found += ["setfacl -k empty", "rm second", "rmdir empty; ln -s in empty"]
        return [f"cd /srv/data; exec 2>/dev/null; {one}" for one in found]

    def oracle(self):
        return self.machine.run(f"({ORACLE}) | cat -v").split("^@")


def test_generated(generate):
    generate(Files)
