import Foundation

/// What a section must report about writes that nobody can bring back: a section that hides a loss has failed.
package struct LossReport: Sendable {
    /// Words that one of its steps must print.
    package let words: String
    /// Whether more writes may be lost than RECOVERY_MAP.md allows, because a backup was already broken before the fault.
    package let isBeyondTheMap: Bool

    /// The time of the last surviving commit, as the section's steps report it; nil if none does.
    ///
    /// A step says `the last commit of 2026-12-18 18:20:11.52+00`, or `the last commit of base backup 20261218T182011Z`
    /// if the log has none.
    static func lastCommit(in said: [String]) -> Date? {
        let told = said.compactMap {
            $0.firstMatch(
                of:
                    #/the last commit of (?:base backup )?(\d{4})-?(\d\d)-?(\d\d)[ T](\d\d):?(\d\d):?(\d\d)(?:[0-9.]*\+00|Z)/#
            )
        }
        return told.last.flatMap {
            try? Date("\($0.1)-\($0.2)-\($0.3)T\($0.4):\($0.5):\($0.6)Z", strategy: .iso8601)
        }
    }
}
