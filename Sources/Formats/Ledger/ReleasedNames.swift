extension LedgerJournal.Store {
    /// The released name of ``lastError``.
    @available(*, deprecated, renamed: "lastError")
    public var trouble: String? {
        get { lastError }
        set { lastError = newValue }
    }
}
