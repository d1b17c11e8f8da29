extension SafeKeeping {
    /// The deprecated name of ``problems()``.
    @available(*, deprecated, renamed: "problems()")
    public func troubles() throws -> [String] { try problems() }
}
