"""as_root.py USERS GROUPS COUNT COMMAND...: runs the command as root of a new user namespace.

Its ids from 1 on are COUNT of the host's, from USERS and GROUPS on. `unshare --map-users` would do, but before
util-linux 2.39 it needs an entry in /etc/subuid even for root.
"""

import ctypes
import os
import signal
import sys

CLONE_NEWUSER = 0x10000000

users, groups, count, *command = sys.argv[1:]
pid = os.getpid()
waiting, ready = os.pipe()

# Only a process outside the namespace may write its maps.
helper = os.fork()
if helper == 0:
    os.close(ready)
    if not os.read(waiting, 1):
        os._exit(1)
    for kind, own, first in ("uid", os.geteuid(), users), ("gid", os.getegid(), groups):
        if os.geteuid() == 0:
            with open(f"/proc/{pid}/{kind}_map", "w") as table:
                table.write(f"0 {own} 1\n1 {first} {count}")
        elif os.system(f"new{kind}map {pid} 0 {own} 1 1 {first} {count}"):
            os._exit(1)
    os._exit(0)

if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWUSER):
    sys.exit("Creating new namespace failed: " + os.strerror(ctypes.get_errno()))
os.write(ready, b"1")
if os.waitpid(helper, 0)[1]:
    sys.exit(1)
for ignored in signal.SIGPIPE, signal.SIGXFSZ:
    signal.signal(ignored, signal.SIG_DFL)
os.execvp(command[0], command)
