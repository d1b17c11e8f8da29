package import Basics

/// One case, as its trail records it.
package struct TrailCase: Sendable {
    /// The statement of the case's end entry, or of its start entry if the case was cut off.
    @Indirect package private(set) var statement: Statement
    /// The verdict.
    ///
    /// It is unproven if the case was cut off or anything is wrong with its evidence, whatever its files say.
    @Indirect package private(set) var verdict: Verdict
    /// The record of its run; nil if anything is wrong with the case, or if it was cut off and the record is gone.
    @Indirect package private(set) var run: RunRecord?
    /// The key that signed the statement; nil if it is unsigned.
    package let signer: PublicKey?
    /// Whether one of the trusted keys signed the statement.
    package let isTrusted: Bool
    /// What is wrong with it; also among the trail's problems.
    package let problems: [TrailProblem]

    /// What the statement says beyond in-toto's own fields.
    package var entry: DrillEntry { statement.predicate.recoveryDrill }
    /// Whether it began and never ended.
    package var isCutOff: Bool { entry.link.begun == nil }
}
