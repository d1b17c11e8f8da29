"""damage.py PATTERN flip|zero|truncate: damages the newest file that matches, and keeps its time."""

import glob
import os
import sys

pattern, how = sys.argv[1:]
files = [path for path in glob.glob(pattern, recursive=True) if os.path.isfile(path)]
path = max(files, key=os.path.getmtime, default=None) or sys.exit("no file matches " + pattern)
before = os.stat(path)
with open(path, "r+b") as file:
    data = file.read().rstrip(bytes(1)) or sys.exit(path + " has no data to damage")
    start = len(data) // 2 if how == "flip" else 0
    file.seek(start)
    if how == "truncate":
        file.truncate()
    else:
        file.write(bytes(~byte & 255 for byte in data[start : start + 16]) if how == "flip" else bytes(len(data)))
    file.flush()
    os.fsync(file.fileno())
os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
