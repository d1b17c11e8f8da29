package import Basics
import DrillManifest
import Foundation

/// Why an image could not be built, with the line of its Dockerfile.
package struct BuildFailure: Error, Explained, CustomStringConvertible {
    /// Whether a download was refused or got no answer, so that the source may be right.
    package let lacksDownload: Bool
    package let explanation: Explanation

    private static let quotedLines = 3

    /// - Parameters:
    ///   - output: What Buildah and the steps have printed.
    ///   - log: The file that has all of it.
    ///   - downloads: One sentence for each host that the build has not reached.
    package init(
        of name: String, file: String, dockerfile: String, output: String, log: String, downloads: [String]
    ) {
        let lines = output.split(whereSeparator: \.isNewline).map { $0.trimmingCharacters(in: .whitespaces) }
        let last = lines.lastIndex { Step($0) != nil }
        let step = last.flatMap { Step(lines[$0]) }
        let place = file + (step?.line(in: dockerfile).map { ":\($0)" } ?? "")
        let said = lines.dropFirst(last.map { $0 + 1 } ?? 0).filter {
            !$0.isEmpty && !$0.contains(Self.noise)
        }
        // Buildah's own last line repeats the step.
        let own = said.map {
            $0.replacing(/^Error: (building at STEP ".*": )?(while running runtime: )?/, with: "")
        }
        let what = step.map { "`\($0.text.shortened(to: 80))` fails" } ?? "it cannot be built"
        lacksDownload = !downloads.isEmpty
        // A long reason loses its last facts, and Buildah's error about a host must not push out the advice on that host.
        let quoted = own.suffix(Self.quotedLines + 1).map { downloads.isEmpty ? $0 : $0.shortened(to: 120) }
        explanation = Explanation(
            ["the image \(name) does not build", "\(place): \(what)"] + quoted
                + downloads.suffix(Self.quotedLines).map { "the sandbox \($0)" },
            next:
                "\(lacksDownload ? "Let the build reach that host" : "Correct the source"). All its output is in \(log)."
        )
    }

    package var description: String { explanation.sentence }

    private static var noise: some RegexComponent {
        /^(subprocess exited with status|time="|Trying to pull|Resolving ")/
    }
}

/// A line such as `[2/2] STEP 3/5: RUN make`.
private struct Step {
    let stage: Int
    let text: String

    init?(_ line: String) {
        guard let match = line.wholeMatch(of: /(?:\[(\d+)\/\d+\] )?STEP \d+(?:\/\d+)?: (.*)/) else {
            return nil
        }
        stage = match.1.flatMap { Int($0) } ?? 1
        text = String(match.2)
    }

    /// Buildah prints no line numbers, so this is the first line of its stage that begins as the step does.
    func line(in dockerfile: String) -> Int? {
        func squeezed(_ text: some StringProtocol) -> String {
            text.lowercased().filter { !$0.isWhitespace && $0 != "\\" }
        }
        let lines = dockerfile.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        let stages = lines.indices.filter {
            lines[$0].contains(/^\s*(?i:from)\s+\S+(\s+\S+)?(\s+(?i:as)\s+\S+)?\s*$/)
                && !lines[$0].contains(" import ")
        }
        guard let start = stages.dropFirst(stage - 1).first else { return nil }
        let wanted = squeezed(text)
        // Buildah prints a FROM with its variables filled in.
        if wanted.hasPrefix("from") { return start + 1 }
        func agreement(at index: Int) -> Int {
            zip(squeezed(lines[index...].prefix(20).joined()), wanted).prefix { $0 == $1 }.count
        }
        let end = stages.dropFirst(stage).first ?? lines.count
        let best = (start..<end).filter { !squeezed(lines[$0]).isEmpty }.max {
            agreement(at: $0) < agreement(at: $1)
        }
        return best.flatMap { agreement(at: $0) >= "run".count ? $0 + 1 : nil }
    }
}
