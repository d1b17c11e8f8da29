import Foundation
package import Testing

extension Trait where Self == ConditionTrait {
    /// For a test that boots a machine, needs a server or root, or takes many seconds; `make test` leaves it out.
    package static var slow: Self {
        .enabled(
            if: ProcessInfo.processInfo.environment["SLOW"] == "1", "on purpose: `make test-all` runs it")
    }
}
