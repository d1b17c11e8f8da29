import Foundation

/// The version of this package.
package enum PackageVersion {
    /// Its number, which `drillctl --version` prints and `make dist` names its files by.
    package static let number = "2.1.0"

    /// The digest that evidence records for the harness if the repository does not contain the harness's sources.
    package static let digest = SourceDigest.of(content: Data("recovery-drills \(number)\n".utf8))
}
