"""Gives Docker the user's own images, which production would pull.

install PROGRAM   reads the list of images, and loads them now and whenever Docker starts. PROGRAM is this text
load              loads those that Docker lacks
replace           gives each Compose service whose image was replaced a new container
report            prints what the last `install` has replaced, as JSON
"""

import json
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

Json = dict[str, Any]

FOLDER = Path("/var/cache/drill-images")
WANTED, REPLACED = FOLDER / "wanted.json", FOLDER / "replaced.json"
DROP_IN = Path("/etc/systemd/system/docker.service.d/drill-images.conf")
COMPOSE = "com.docker.compose."


def run(*command: str, cwd: "str | None" = None) -> str:
    ended = subprocess.run(command, capture_output=True, text=True, cwd=cwd)
    if ended.returncode:
        sys.exit(f"{' '.join(command[:2])}: {' '.join(ended.stderr.split())[-400:]}")
    return ended.stdout.strip()


def succeeds(*command: str) -> bool:
    return bool(shutil.which(command[0])) and subprocess.run(command, capture_output=True).returncode == 0


def id_of(name: str) -> "str | None":
    command = ["docker", "image", "inspect", "--format={{.Id}}", name]
    return subprocess.run(command, capture_output=True, text=True).stdout.strip() or None


def read(file: Path) -> list[Json]:
    return list(json.loads(file.read_text())) if file.exists() else []


def archive_of(wanted: Json) -> Path:
    return FOLDER / Path(wanted["image"]["archive"]).name


def load() -> list[Json]:
    replaced = []
    for wanted in read(WANTED):
        image, names = wanted["image"], wanted["names"]
        before = next(filter(None, map(id_of, names)), None)
        own = f"sandbox.invalid/version:{image['version'][:16]}"
        if not id_of(own):
            run("docker", "load", "--input", str(archive_of(wanted)))
            run("docker", "tag", image["nameInArchive"], own)
        for name in names:
            run("docker", "tag", own, name)
        if before != id_of(own):
            replaced.append({"name": image["name"], "before": before, "after": id_of(own)})
    return replaced


def install(program: str) -> None:
    FOLDER.mkdir(exist_ok=True)
    WANTED.write_text(sys.stdin.read())
    for old in set(FOLDER.glob("*.tar")) - set(map(archive_of, read(WANTED))):
        old.unlink()
    if not DROP_IN.exists():
        (FOLDER / "docker_images.py").write_text(program)
        DROP_IN.parent.mkdir(parents=True, exist_ok=True)
        DROP_IN.write_text(f"[Service]\nExecStartPost=/usr/bin/python3 -IS {FOLDER}/docker_images.py load\n")
        run("systemctl", "daemon-reload")
    REPLACED.write_text(json.dumps(load() if succeeds("docker", "version") else []))


def containers() -> list[Json]:
    """Those that have ended count too, since a service may only run a migration."""
    ids = run("docker", "ps", "--all", "--quiet").split() if read(REPLACED) else []
    return list(json.loads(run("docker", "inspect", *ids))) if ids else []


def compose(labels: dict[str, str], *arguments: str) -> None:
    """Runs Compose with the files with which it has made a container."""
    command = ["docker", "compose"] if succeeds("docker", "compose", "version") else ["docker-compose"]
    command += ["--project-name", labels[COMPOSE + "project"]]
    for option, label in {"--file": "project.config_files", "--env-file": "project.environment_file"}.items():
        for file in filter(None, labels.get(COMPOSE + label, "").split(",")):
            command += [option, file]
    run(*command, *arguments, cwd=labels[COMPOSE + "project.working_dir"])


def replace() -> None:
    old = {one["before"]: one["name"] for one in read(REPLACED)}
    projects: dict[str, list[dict[str, str]]] = {}
    for container in (one for one in containers() if one["Image"] in old):
        labels = container["Config"]["Labels"] or {}
        if COMPOSE + "project" in labels and labels.get(COMPOSE + "oneoff") != "True":
            projects.setdefault(labels[COMPOSE + "project"], []).append(labels)
        elif container["State"]["Running"]:
            name, image = container["Name"].lstrip("/"), old[container["Image"]]
            sys.exit(f"no step has given the container {name} the new {image}; say under `changes` how production does")
    for services in projects.values():
        compose(services[0], "up", "--detach", *sorted({labels[COMPOSE + "service"] for labels in services}))


def report() -> None:
    replaced, present = read(REPLACED), containers()
    for image in replaced:
        users = (one for one in present if one["Image"] in (image["before"], image["after"]))
        image["users"] = [f"container {one['Name'].lstrip('/')}" for one in users]
    json.dump(replaced, sys.stdout)


def main(command: str, *arguments: str) -> None:
    if command == "install":
        install(*arguments)
    elif command == "load":
        load()
    elif command == "replace":
        replace()
    else:
        report()


if __name__ == "__main__":
    main(*sys.argv[1:])
