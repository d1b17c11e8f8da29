import Foundation

/// What a build has printed so far.
struct BuildOutput {
    /// The user's instruction that runs, or has run last.
    private(set) var step: Dockerfile.Instruction?
    /// The lines since that step has begun, without Buildah's noise.
    private(set) var lines: [String] = []

    init(_ text: String, of plan: BuildPlan) {
        let all = text.split(whereSeparator: \.isNewline)
        // builder.py prints this line before each run of Buildah.
        let start = all.lastIndex { $0.hasPrefix("RECIPE ") && Int($0.dropFirst("RECIPE ".count)) != nil }
        let recipe = start.flatMap { Int(all[$0].dropFirst("RECIPE ".count)) } ?? 0
        let stages = plan.recipes.indices.contains(recipe) ? plan.recipes[recipe].steps : []
        for line in all.dropFirst(start.map { $0 + 1 } ?? 0).reversed() {
            step = Self.step(announcedBy: line, in: stages)
            if step != nil { break }
            let words = line.trimmingCharacters(in: .whitespaces)
            if !words.isEmpty, !Self.noise.contains(where: words.hasPrefix) { lines.append(words) }
        }
        // Buildah's own last line repeats the step.
        if let last = lines.first {
            lines[0] = last.replacing(
                /^Error: (building at STEP ".*?": )?(while running runtime: )?/, with: "")
        }
        lines.reverse()
    }

    /// Whether all steps are done, since Buildah then prints the image's id.
    var hasImage: Bool { lines.last?.contains(/^[0-9a-f]{64}$/) == true }

    private static let noise = ["subprocess exited with status", "time=\"", "Trying to pull", "Resolving \""]

    /// Reads a line such as `[2/2] STEP 3/5: RUN make`.
    private static func step(announcedBy line: Substring, in stages: [[Dockerfile.Instruction]])
        -> Dockerfile.Instruction?
    {
        guard line.contains("STEP "),
            let match = line.firstMatch(of: /(?:\[(\d+)\/\d+\] )?STEP (\d+)\/(\d+):/),
            let stage = Int(match.1 ?? "1"), stages.indices.contains(stage - 1),
            let number = Int(match.2), let total = Int(match.3), number <= total
        else { return nil }
        // The `ONBUILD` steps of the base image come first, so count from the end.
        return stages[stage - 1].dropLast(total - number).last ?? stages[stage - 1].first
    }
}
