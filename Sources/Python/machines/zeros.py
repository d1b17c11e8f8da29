"""zeros.py FOLDER DISK: gives the files in DISK, which mke2fs made of FOLDER, their written zeros back.

mke2fs makes a hole of every block of zeros. Both read the same, but a program may ask which is which: in a Longhorn
replica, a hole means "read the older snapshot".
"""

import errno
import os
import stat
import subprocess
import sys
from collections.abc import Iterator

BLOCK = 4096
ZEROS = bytes(BLOCK)


def regular_files(root: bytes) -> Iterator[bytes]:
    for folder, _, names in os.walk(root):
        paths = (os.path.join(folder, name) for name in names)
        yield from (path for path in paths if stat.S_ISREG(os.lstat(path).st_mode))


def written_zeros(path: bytes) -> Iterator[int]:
    """Yields the numbers of the file's blocks that are no hole and contain only zeros."""
    with open(path, "rb", buffering=0) as file:
        end = 0
        while True:
            try:
                start = file.seek(end, os.SEEK_DATA)
            except OSError as error:
                if error.errno == errno.ENXIO:
                    return
                raise
            end = file.seek(start, os.SEEK_HOLE)
            for offset in range(start - start % BLOCK, end, BLOCK):
                if ZEROS.startswith(os.pread(file.fileno(), BLOCK, offset)):
                    yield offset // BLOCK


def commands(root: bytes) -> Iterator[bytes]:
    """Yields the lines that make debugfs allocate those blocks, which it fills with zeros."""
    for path in regular_files(root):
        name = path.removeprefix(root)
        for block in written_zeros(path):
            if b"\n" in name or b"\r" in name:
                sys.exit(f"{os.fsdecode(name)!r} cannot be packed: its name has a line break. Rename it in the plays.")
            yield b'bmap -a "%s" %d\n' % (name.replace(b'"', b'""'), block)


def main() -> None:
    root, disk = sys.argv[1:]
    script = b"".join(commands(os.fsencode(root)))
    debugfs = ["debugfs", "-w", "-f", "-", disk]
    said = subprocess.run(debugfs, input=script, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, check=True)
    # debugfs exits with 0 after a command that failed. Its first line is its version.
    if errors := said.stderr.decode(errors="replace").splitlines()[1:]:
        sys.exit(f"the zeros in the machine's files could not be written to its disk: {errors[0]}")


if __name__ == "__main__":
    main()
