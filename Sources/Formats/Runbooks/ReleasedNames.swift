/// The released name of ``RunbookFinding``.
@available(*, deprecated, renamed: "RunbookFinding")
public typealias Finding = RunbookFinding
