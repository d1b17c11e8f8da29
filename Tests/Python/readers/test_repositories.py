"""Git repositories, with git and git-lfs."""

import generator
import pytest

SETTINGS = """git config --global user.name t; git config --global user.email t@example.org
    git config --global init.defaultBranch main; git config --global protocol.file.allow always
    git config --global safe.directory '*'; git lfs install --skip-repo
"""
OBJECTS = "all objects that its refs reach"
LOOSE = "loose() { git rev-parse $1 | sed 's|..|.git/objects/&/|'; }"


@pytest.mark.parametrize(
    "change, lost",
    [
        ("git revert --no-edit HEAD; git gc -q; echo c >a; git stash; git branch new", []),
        ("rm $(loose HEAD:a)", [OBJECTS]),
        ("rm $(loose HEAD~^{tree})", [OBJECTS]),
        ("git commit-graph write --reachable; rm $(loose HEAD~)", [OBJECTS]),
        ("cp -f $(loose HEAD:a) $(loose HEAD~:a)", [OBJECTS]),
        ("git branch other; git reset -q HEAD~", ["the target of refs/heads/main"]),
        ("git reset -q HEAD~", ["1 rows", "the target of refs/heads/main"]),
        ("git tag -f v1", ["the target of refs/tags/v1"]),
        ("git symbolic-ref HEAD refs/heads/master", ["the target of HEAD"]),
        ("git config --unset receive.denyDeletes", ["setting receive.denydeletes"]),
        ("chmod -x .git/hooks/update", ["hook update"]),
        ("chown -R nobody .git", ["the owner root"]),
    ],
)
def test_each_ref_must_keep_all_that_it_reaches_in_whatever_files(machine, change, lost):
    machine.run(f"""{SETTINGS} git init -q /srv/a; cd /srv/a
        for n in 1 2; do echo $n >a; git add a; git commit -qm $n; done; git tag v1 HEAD~; echo b >a; git stash
        git config receive.denyDeletes true; install /bin/true .git/hooks/update""")
    found = machine.losses(f"cd /srv/a; {LOOSE}; {change}", "folders", folders=["/srv/a"])
    assert found.get("repository /srv/a/.git", []) == lost


def test_large_files_and_submodules_count(machine):
    machine.run(f"""{SETTINGS} git init -q /tmp/b; git -C /tmp/b commit -qm b --allow-empty
        git init -q /srv/a; cd /srv/a; git submodule add /tmp/b
        git lfs track film; echo a >film; git add .; git commit -qm a""")
    found = machine.losses("cd /srv/a/.git; rm -r lfs modules/b/objects/??", "folders", folders=["/srv/a"])
    lost = set(found["repository /srv/a/.git"])
    assert {"LFS object 87428fc522", f"{OBJECTS} in submodule b"} <= lost


class Git(generator.Subject):
    """The oracle is what a client gets when it clones the repository."""

    readers = ("folders",)
    request = {"folders": ["/srv/git"]}
    refs = ["heads/main", "heads/topic/é", "tags/light", "tags/signed", "tags/blob", "notes/commits", "pull/1/head"]

    def start(self):
        self.machine.run(SETTINGS)

    def fill(self, random):
        self.machine.run(f"""rm -rf /tmp/work /srv/git; git init -q /tmp/work; cd /tmp/work
            export GIT_{{AUTHOR,COMMITTER}}_DATE=2020-01-01T00:00:00Z
            commit() {{ mkdir -p in; echo $1 {random.random()} >in/$1; git add .; git commit -qm $1; }}
            git lfs track film; commit film; git lfs uninstall --local; ln -s in link; commit two; git tag light
            git switch -qc topic/é; commit three; git tag -am one signed; git notes add -m note
            git switch -q --detach; commit four; git update-ref refs/pull/1/head HEAD
            git switch -q main; commit five; git merge -q --no-edit topic/é
            git tag blob $(echo key | git hash-object -w --stdin)
            git clone -q --mirror --no-hardlinks . /srv/git/a; cp -r .git/lfs /srv/git/a; cd /srv/git/a
            git config --remove-section remote.origin; git config receive.denyDeletes true
            install /bin/true hooks/update""")

    def restore(self, random):
        clone = "git clone -q --mirror --no-local {} a; cp -a /tmp/old/{{config,hooks,lfs}} a"
        bundle = "git -C /tmp/old bundle create -q /tmp/bundle --all; " + clone.format("/tmp/bundle")
        way = random.choice(
            [bundle, clone.format("/tmp/old"), "cp -a /tmp/old a; git -C a gc -q", *["cp -a /tmp/old a"] * 2]
        )
        self.machine.run(f"cd /srv/git; rm -rf /tmp/old; mv a /tmp/old; {way}")

    def damages(self, random):
        def harm(folder):
            choose = f"all=($(find {folder} -type f | sort)); file=${{all[{random.randrange(999)} % ${{#all[@]}}]}}"
            offset = f"$(($(stat -c %s $file) * {random.randrange(95)} / 100))"
            overwrite = f"printf xy | dd of=$file conv=notrunc bs=1 seek={offset}"
            return f"{choose}; {random.choice(['rm $file', 'truncate -s 0 $file', 'truncate -s -3 $file', overwrite])}"

        found = [f"git update-ref -d refs/{ref}" for ref in self.refs]
        found += [f"git update-ref refs/{ref} refs/{ref}~" for ref in self.refs]
        found += [harm("objects"), harm("objects"), harm("lfs/objects"), harm("hooks/update"), "rm -r lfs"]
        found += ["git tag -f signed signed^{}", "git symbolic-ref HEAD refs/heads/master", "chmod -x hooks/update"]
        found += ["git config receive.denyDeletes false", "git rev-parse refs/pull/1/head >shallow"]
        return [f"cd /srv/git/a; {one}" for one in found]

    def oracle(self):
        script = """cd /tmp; rm -rf clone; git clone -q --mirror --no-local /srv/git/a clone; cd clone
            git ls-remote --symref /srv/git/a; git cat-file --batch-all-objects --batch-check
            git log --all --format='%H after %P'
            set +e; cd /srv/git/a; grep 'deny.*true' config; find hooks/update -executable -exec md5sum {} +
            if git -C /tmp/clone log --all --format=%s | grep film; then find lfs -type f -exec md5sum {} +; fi; true"""
        return (self.machine.run(script, check=False) or "").splitlines()


def test_generated(generate):
    generate(Git)
