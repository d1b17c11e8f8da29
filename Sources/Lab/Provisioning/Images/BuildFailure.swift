package import Basics
import Foundation

/// Why an image could not be built, with the line of its Dockerfile.
package struct BuildFailure: Error, Explained, CustomStringConvertible {
    /// Whether production's build may succeed, since it has something that this one lacks.
    package let sourceMayBeRight: Bool
    package let explanation: Explanation

    private static let quotedLines = 3

    /// - Parameters:
    ///   - log: The file that has all of the output.
    ///   - missed: The downloads that the failed step may have needed.
    ///   - gitIgnores: Whether git ignores a path of the build's context.
    init(
        of name: String, file: String, output: BuildOutput, log: String, missed: [MissedDownload],
        gitIgnores: (String) -> Bool
    ) {
        let place = file + (output.step.map { ":\($0.line)" } ?? "")
        let what = output.step.map { "`\($0.summary)` fails" } ?? "it cannot be built"
        let said = output.lines.suffix(Self.quotedLines + 1)
        let remedy =
            missed.isEmpty
            ? Self.remedy(for: output, gitIgnores: gitIgnores) : "Let the build reach that host"
        sourceMayBeRight = remedy != nil
        // A long reason loses its last facts, and Buildah's error about a host must not push out the advice on that host.
        explanation = Explanation(
            ["the image \(name) does not build", "\(place): \(what)"]
                + said.map { missed.isEmpty ? $0 : $0.shortened(to: 120) }
                + missed.suffix(Self.quotedLines).map { "the sandbox \($0.sentence)" },
            next: "\(remedy ?? "Correct the source"). All its output is in \(log).")
    }

    package var description: String { explanation.sentence }

    /// The first two facts name the image and its instruction.
    package var explanationWithQuotes: Explanation {
        explanation.quotingFacts(after: Array(explanation.facts.prefix(2)))
    }

    /// What to do about a failure that the source may not have caused; nil if any builder would fail.
    private static func remedy(for output: BuildOutput, gitIgnores: (String) -> Bool) -> String? {
        let text = output.lines.suffix(200).joined(separator: "\n")
        let archive = "build the image yourself, and give it as an archive"
        if text.contains(/(?i)too ?many ?requests|rate limit exceeded|(error|status|code|http\S*):? E?429\b/)
        {
            return "A server limits its requests, so run this again later"
        }
        if text.contains(/(?i)no space left on device|exit status 137|signal: killed/) {
            return "The host may lack disk space or memory, so free some and run this again"
        }
        if output.step?.mounts.contains(where: \.isOfSecret) == true {
            return "The sandbox has no secret for this step. If it needs one, \(archive)"
        }
        if text.contains(/(?i)not a git repository|dubious ownership/) {
            return "The sandbox has only a stand-in for `.git`. If that is the cause, \(archive)"
        }
        if let missing = output.lines.last?.firstMatch(of: /stat: "\/*([^"]+)": no such file/)?.1,
            gitIgnores(String(missing))
        {
            return
                "Git ignores \(missing), so the build does not get it. If your CI makes it first, \(archive)"
        }
        // Buildah lacks more than a list could name, so its own error counts only where Docker is known to agree.
        let isCertain = output.lines.last?.contains(
            /exit status \d+$|stat: "[^"*]*": no such file|manifest unknown|Unknown instruction|unknown user/)
        return isCertain == true ? nil : "Buildah has stopped here. If Docker does not, \(archive)"
    }
}
