extension SafeKeeping {
    /// The released name of ``problems()``.
    @available(*, deprecated, renamed: "problems()")
    public func troubles() throws -> [String] { try problems() }
}
