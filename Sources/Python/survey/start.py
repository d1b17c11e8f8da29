"""Starts a survey. The readers' sources and the request come on standard input, so nothing is left on a machine."""

import gc
import importlib
import json
import sys
import tempfile

# It ends within seconds, and its modules go with it.
gc.disable()
sys.dont_write_bytecode = True
given = json.load(sys.stdin)
with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
    for name, source in given["modules"].items():
        with open(f"{folder}/{name}" + ("" if "." in name else ".py"), "w") as file:
            file.write(source)
    sys.path.insert(0, folder)
    importlib.import_module("survey").main(given["request"])
