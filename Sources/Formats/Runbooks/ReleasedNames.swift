/// The released name of ``RunbookFinding``.
@available(*, deprecated, renamed: "RunbookFinding")
@_documentation(visibility: internal) public typealias Finding = RunbookFinding
