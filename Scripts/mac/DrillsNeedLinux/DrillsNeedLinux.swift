// Package.swift adds this target on macOS only. `swift build` leaves it out, and so does DRILLS_ONLY=MODULE.
#error("Drills need Linux. Run them in the VM, as in `make drill FILTER=VaultSeal` (docs/mac.md).")
