import Foundation

/// The version of this package.
@_documentation(visibility: internal) public enum PackageVersion {
    /// Its number, which `drillctl --version` prints and `make dist` names its files by.
    public static let number = "1.9.0"

    /// The digest that evidence records for the harness if the repository does not contain the harness's sources.
    public static let digest = SourceDigest.of(content: Data("recovery-drills \(number)\n".utf8))
}
