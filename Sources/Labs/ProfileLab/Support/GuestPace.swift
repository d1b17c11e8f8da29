extension Duration {
    /// The pause between two probes of a service in a guest.
    ///
    /// Each probe costs the guest a TLS handshake or a process, tens of milliseconds of an emulated processor. Without a
    /// pause the guest would do little else, and the awaited state would come later.
    static let guestPace = Duration.milliseconds(500)
}
