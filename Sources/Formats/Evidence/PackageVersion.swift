import Foundation

/// The version of this package.
public enum PackageVersion {
    /// Its number, which `drillctl --version` prints and `make dist` names its files by.
    public static let number = "1.8.0"

    /// What stands for the harness in the evidence of a repository that does not hold the harness's sources.
    public static let digest = SourceDigest.of(content: Data("recovery-drills \(number)\n".utf8))
}
