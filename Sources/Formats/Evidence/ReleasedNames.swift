/// The released name of ``TrailProblem``.
@available(*, deprecated, renamed: "TrailProblem")
public typealias TrailTrouble = TrailProblem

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
