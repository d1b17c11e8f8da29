/// The released name of ``TrailProblem``.
@available(*, deprecated, renamed: "TrailProblem")
@_documentation(visibility: internal) public typealias TrailTrouble = TrailProblem

extension TrailCase {
    /// The released name of ``problems``.
    @available(*, deprecated, renamed: "problems")
    public var troubles: [TrailProblem] { problems }
}

extension EvidenceTrail {
    /// The released name of ``problems``.
    @available(*, deprecated, renamed: "problems")
    public var troubles: [TrailProblem] { problems }
}
