extension SocketTrace {
    /// The released name of ``ForbiddenCall``.
    @available(*, deprecated, renamed: "ForbiddenCall")
    public typealias Finding = ForbiddenCall
}
