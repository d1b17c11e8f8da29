import json

import pytest
from gitops.reading.__main__ import read_repository


@pytest.fixture
def read(tmp_path):
    """What `init` finds in some files, each of which is given as bytes, as text or as a list of objects."""

    def of(files):
        for name, content in files.items():
            content = "\n---\n".join(map(json.dumps, content)) if isinstance(content, list) else content
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_bytes(content.encode() if isinstance(content, str) else content)
        remotes = {".": ["https://github.com/someone/lab"], "../tools": ["https://forge.test/someone/tools"]}
        return read_repository(tmp_path, remotes, "folder")

    return of
