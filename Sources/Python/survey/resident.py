"""Keeps the readers loaded until the machine stops, and forks for each request. start.py starts it in their folder.

It has no file open and is in no mount's way. If a fault ends it, the next request starts another.
"""

import contextlib
import gc
import glob
import importlib
import marshal
import os
import shutil
import signal
import socket
import struct
import sys
import threading


def load_readers() -> None:
    sys.path.insert(0, os.getcwd())
    for name in sorted({name.removesuffix(".py") for name in glob.glob("*.py")} - {"resident", "start"}):
        # A reader that cannot be loaded is reported when it is asked for.
        with contextlib.suppress(ImportError):
            importlib.import_module(name)
    os.chdir("/")
    shutil.rmtree(sys.path.pop(0))


def is_of_root(connection: socket.socket) -> bool:
    _, user, _ = struct.unpack("3i", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    return bool(user == 0)


def end_with(connection: socket.socket) -> None:
    """Whoever has asked may be killed when his time is over."""
    with contextlib.suppress(OSError):
        connection.recv(1)
    os.killpg(0, signal.SIGKILL)


def answer(connection: socket.socket) -> None:
    import survey

    os.setpgid(0, 0)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    request, variables = marshal.load(connection.makefile("rb"))
    os.environ.clear()
    os.environ.update(variables)
    threading.Thread(target=end_with, args=[connection]).start()
    connection.sendall(survey.answer(request))
    connection.shutdown(socket.SHUT_WR)


def serve(listener: socket.socket) -> None:
    import packages

    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    known = None
    while True:
        with listener.accept()[0] as connection:
            if not is_of_root(connection):
                continue
            known = packages.load(unless=known)
            if os.fork() == 0:
                try:
                    listener.close()
                    answer(connection)
                finally:
                    os._exit(0)


if __name__ == "__main__":
    # Only the children make garbage, and they end within seconds.
    gc.disable()
    with open("/proc/self/comm", "w") as title, open(os.devnull) as nothing:
        title.write("drill-readers")
        os.dup2(nothing.fileno(), 0)
    load_readers()
    serve(socket.socket(fileno=int(sys.argv[1])))
