import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines
import Watch

/// Measures what an operator waits for after an edit: the line of `drillctl watch`, and the verdict of `drillctl apply`.
///
/// The edits are the `example`s of the manifest's `changes`, and are made in a copy of the project.
struct ChangeBench {
    private let examples: [(name: String, edit: ProfileManifest.ChangeEntry.Example)]
    private let environment: DrillEnvironment

    /// Returns nil for a profile without examples.
    init?(_ environment: DrillEnvironment) {
        let changes = environment.profile.manifest.changes
        examples = changes.compactMap { change in change.example.map { (change.name, $0) } }
        self.environment = environment
        if examples.isEmpty { return nil }
    }

    /// Times `runs` saves of each example, and half as many applies; returns a Markdown table.
    func report(runs: Int) async throws -> String {
        let project = try await ScratchProject(copying: environment.checkout)
        defer { project.remove() }
        let copy = try DrillEnvironment(
            checkout: project.checkout, profile: project.checkout.profile(named: environment.profile.name),
            provider: environment.provider, say: tell)
        let edits = try examples.map { try Edit($0.edit, in: copy.profile.profileFiles.folder) }
        // The watch runs first, so that the checkpoint is already in the cache for every apply.
        let saves = try await timeSaves(of: edits, in: copy, count: runs)
        var rows = zip(examples, saves).map { $1.cells("watch, save to its line: \($0.name)") }
        for (example, edit) in zip(examples, edits) {
            var samples = Samples()
            try edit.save(isApplied: true)
            for _ in 0..<(runs + 1) / 2 {
                tell("apply of \(edit.file) …")
                samples.note(try await timeApply(in: project))
            }
            try edit.save(isApplied: false)
            rows.append(samples.cells("apply to its verdict: \(example.name)"))
        }
        return "Changes to profile \(copy.profile.name) on \(copy.provider.name), \(Bench.hardware).\n\n"
            + Table.markdown(["what", "times", "median", "best", "worst"], rows)
    }

    /// Makes each edit and takes it back in turn, so that every save is a real change to the lab.
    private func timeSaves(of edits: [Edit], in copy: DrillEnvironment, count: Int) async throws -> [Samples]
    {
        let (events, sink) = AsyncThrowingStream<WatchEvent, any Error>.makeStream()
        return try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask {
                do {
                    // A long grace period, so that a slow change is timed instead of being reported as unhealthy.
                    try await WatchSession(copy, purpose: "bench", grace: .seconds(120)) { sink.yield($0) }
                        .run()
                } catch {
                    sink.finish(throwing: error)
                }
            }
            var lines = events.makeAsyncIterator()
            // The first event only says that the lab is up.
            _ = try await lines.next()
            var all: [Samples] = []
            for edit in edits {
                var samples = Samples()
                // An odd count gets one more save, which is not timed, so that the file ends up as it was.
                for number in 0..<count + count % 2 {
                    let began = ContinuousClock.now
                    try edit.save(isApplied: number.isMultiple(of: 2))
                    guard let event = try await lines.next() else { throw CancellationError() }
                    guard event.isHealthy else {
                        throw DrillError(
                            "the lab is unhealthy after the example change", lastSeen: event.text.line)
                    }
                    if number < count { samples.note(began.duration(to: .now)) }
                    tell(event.text.line ?? "")
                }
                all.append(samples)
            }
            return all
        }
    }

    private func timeApply(in project: ScratchProject) async throws -> Duration {
        let began = ContinuousClock.now
        try await project.run(
            Bundle.main.executablePath ?? CommandLine.arguments[0], "apply", "--base", "HEAD", "--profile",
            environment.profile.name, "--provider", environment.provider.name)
        return began.duration(to: .now)
    }
}

/// An example's file in the copy, with and without the example's text.
private struct Edit {
    let file: String
    private let place: URL
    private let original: Data
    private let added: Data

    init(_ example: ProfileManifest.ChangeEntry.Example, in folder: String) throws {
        file = example.file
        place = URL(filePath: "\(folder)/\(example.file)")
        original = try Data(contentsOf: place)
        added = Data("\n\(example.append)\n".utf8)
    }

    func save(isApplied: Bool) throws { try (isApplied ? original + added : original).write(to: place) }
}
