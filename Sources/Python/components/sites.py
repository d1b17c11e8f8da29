"""sites.py HOST PORT PROGRAM UNIT: prints the web sites behind a port of this machine, each as a line of JSON.

No server lists its sites in one way. So each name and each path in its settings is tried, and is a site if it answers
unlike an unknown one. A name that the settings declare is printed even if it does not answer.
"""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator

HOST_NAME = re.compile(r"(?<![\w/.$-])(?:https?://)?((?:[a-z0-9-]+\.)+[a-z]{2,})(?![\w.=-])")
DECLARED = re.compile(r'\b(?:server_name|ServerName|ServerAlias)\s+([^;\n]+)|Host\(([^)]+)\)|"host":\[([^]]+)')
PATH = re.compile(r'(?:\b(?:location|Location|ProxyPass|Alias)\s+(?:\^~\s*)?"?|PathPrefix\(`|"path":\[")(/\w[\w/-]*)')
MOST_GUESSES = 100


def output(*command: str) -> str:
    return subprocess.run(["env", *command], capture_output=True, text=True, errors="replace").stdout


def texts_in(folder: str) -> str:
    """What is only available is not in use."""
    files = output("find", "-L", folder, "-maxdepth", "3", "-type", "f", "-size", "-64k", "!", "-path", "*-available/*")
    return output("cat", "/dev/null", *files.splitlines()[:100])


def settings(port: str, program: str, unit: str) -> str:
    parts = [texts_in(f"/etc/{name}") for name in {program, unit} - {""}]
    if program == "caddy":
        parts.append(output("curl", "-sm", "3", "http://localhost:2019/config/apps/http"))
    if program.startswith("docker"):
        parts.append(output("docker", "ps", "--format", "{{.Labels}}"))
        for container in output("docker", "ps", "--quiet", "--filter", f"publish={port}").split():
            mounts = output("docker", "inspect", "--format", "{{range .Mounts}}{{println .Source}}{{end}}", container)
            parts += map(texts_in, filter(os.path.exists, mounts.splitlines()))
    return re.sub(r"(?m)(^|\s)#.*", "", "\n".join(parts))


def declared_names(text: str) -> set[str]:
    """A wildcard stands for one name that it matches."""
    words = (word for found in DECLARED.findall(text) for word in re.split(r"[\s\"'`,]+", "".join(found)))
    return {word.replace("*", "www").strip(".") for word in words if re.fullmatch(r"[a-z0-9*.-]+", word)}


def sites(host: str, port: str, program: str, unit: str) -> Iterator[dict[str, str]]:
    def ask(name: str, path: str = "/") -> list[str]:
        """The status and the size of the answer."""
        options = ["-ksLm3", "--max-redirs", "5", "-o", "/dev/null", "-w", "%{http_code} %{size_download}"]
        return output("curl", *options, "--connect-to", f"{name}::{host}:", f"{scheme}://{name}:{port}{path}").split()

    def differs(name: str, path: str, other_name: str, other_path: str) -> bool:
        own, other = ask(name, path), ask(other_name, other_path)
        return own[0] != other[0] or own != other and other == ask(other_name, other_path)

    scheme = "http"
    if (plain := ask(host)[0]) in ("400", "000"):
        said = output("curl", "-ksm2", "-o", "/dev/null", "-w", "%{errormsg}", f"https://{host}:{port}/")
        # A server may refuse a handshake that names none of its sites.
        if not said or "alert" in said:
            scheme = "https"
        elif plain == "000":
            return
    text = settings(port, program, unit)
    declared = declared_names(text) - {host, "localhost"}
    guessed = sorted(set(HOST_NAME.findall(text)) - declared)[:MOST_GUESSES]
    for name in [host, *sorted(declared), *guessed]:
        if name == host or differs(name, "/", re.sub("[a-z]", "x", name), "/"):
            paths = [one for one in sorted(set(PATH.findall(text))) if ask(name, one)[0] not in ("404", "405", "000")]
            for path in ["/", *(one for one in paths if differs(name, one, name, re.sub(r"\w", "x", one)))]:
                yield {"scheme": scheme, "name": name, "path": path}
        elif name in declared and not ask(name)[0].startswith("2"):
            yield {"name": name, "path": "/"}


if __name__ == "__main__":
    for site in sites(*sys.argv[1:]):
        print(json.dumps(site))
