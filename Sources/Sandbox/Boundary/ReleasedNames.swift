extension SocketTrace {
    /// The former name of ``ForbiddenCall``.
    @available(*, deprecated, renamed: "ForbiddenCall")
    public typealias Finding = ForbiddenCall
}
