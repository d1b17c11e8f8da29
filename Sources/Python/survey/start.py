"""Gets the answer to one request. Standard input has two lines of JSON: the request, and the readers' sources.

On a machine, the first request of a boot starts resident.py, which answers all later ones too. Each command of the
operator's side has processes of its own, so nothing can stay there.

This runs for each request, so it imports little.
"""

import _socket
import marshal
import os
import sys
import zlib


def unpack(sources: bytes) -> str:
    import json
    import tempfile

    folder = tempfile.mkdtemp(dir="/dev/shm")
    for name, source in json.loads(sources).items():
        with open(f"{folder}/{name}" + ("" if "." in name else ".py"), "w") as file:
            file.write(source)
    return folder


def start_resident(address: str, sources: bytes) -> None:
    listener = _socket.socket(_socket.AF_UNIX)
    try:
        listener.bind(address)
    except OSError:
        # It runs already.
        return
    listener.listen()
    from subprocess import DEVNULL, Popen

    folder, number = unpack(sources), listener.fileno()
    with open(f"{folder}/resident.py") as program:
        # No word in its command line may match a lab's own `pgrep -f`.
        Popen(
            ["drill-readers", "-BIS", "-", str(number)],
            executable=sys.executable,
            stdin=program,
            stdout=DEVNULL,
            stderr=DEVNULL,
            cwd=folder,
            pass_fds=[number],
            start_new_session=True,
        )


def ask_resident(request: bytes, sources: bytes) -> None:
    # Such an address is no file, and ends with its listener.
    address = f"\0drill-readers-{zlib.crc32(sources)}"
    start_resident(address, sources)
    connection = _socket.socket(_socket.AF_UNIX)
    connection.connect(address)
    connection.sendall(marshal.dumps((request, dict(os.environ))))
    answer = b"".join(iter(lambda: connection.recv(1 << 20), b""))
    if not answer.endswith(b"}\n"):
        sys.exit("the readers have ended without an answer")
    sys.stdout.buffer.write(answer)


def answer_once(request: bytes, sources: bytes) -> None:
    import gc
    import shutil

    gc.disable()
    sys.dont_write_bytecode = True
    sys.path.insert(0, unpack(sources))
    try:
        import survey

        sys.stdout.buffer.write(survey.answer(request))
    finally:
        shutil.rmtree(sys.path[0])


(ask_resident if os.geteuid() == 0 else answer_once)(*sys.stdin.buffer.read().splitlines())
