// On macOS, this is the package's only target, unless DRILLS_ONLY is 0 or the name of a module.
// Outside a function, the error would also fail the module's interface, and SwiftPM would report that first.
func stop() {
    #error("Drills need Linux. Run them in the VM: `make drill PROFILE=cluster FILTER=VaultSeal` (docs/mac.md).")
}
