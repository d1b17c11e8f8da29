import Boundary
import DrillEngine
import DrillManifest
import FaultsAndProbes
import Runbooks
import StrictYAML

/// The gate `Canary`: follows a runbook that adds a new app, then checks a chain of probes ("links") in order.
///
/// The section is also judged as a change, so it must not harm the other apps.
struct Canary: GateComponent {
    static let summary = "a new app works, link by link"

    private let runbook: RunbookSettings
    private let title: String
    private let stepTimeout: Duration?
    /// How long each link may take to hold, once the one before it does.
    private let within: Duration
    /// The links in their order; each may rely on those before it.
    let links: [(name: String, probe: any Probe)]

    var changingSection: String? { title }

    init(_ node: YAMLNode, _ components: Components) throws {
        let keys = try node.mapping(keys: ["runbook", "section", "stepTimeout", "within", "links"])
        runbook = try components.files.runbook(keys.require("runbook"), near: node)
        title = try keys.require("section").string()
        stepTimeout = try keys["stepTimeout"]?.duration()
        within = try keys["within"]?.duration() ?? .seconds(60)
        let chain = try keys.require("links")
        links = try chain.entries().map { ($0.key, try components.probe($0.value)) }
        guard !links.isEmpty else { throw chain.error("name at least one") }
    }

    /// The runbook's section, with the manifest's values in place of its placeholders.
    func section(in files: ProfileFiles) throws -> Section {
        try Runbook(contentsOf: "\(files.folder)/\(runbook.path)", settings: runbook)
            .section(titled: title, drill: "Canary", case: nil)
    }

    func check(_ run: CheckRun, of profile: ManifestProfile, in testbed: Testbed) async throws {
        let section = try section(in: profile.profileFiles)
        for (name, probe) in links {
            guard let seen = try? await probe.check(in: testbed) else { continue }
            throw DrillEnding.unproven(
                "link \"\(name)\" already succeeds before the runbook is followed, so it cannot show "
                    + "that the runbook works; seen: \(seen)")
        }

        // A wrong name often shows only in a later step's wait, so the links are checked after a failed step too.
        var failedStep: String?
        do {
            try await run.follow(
                section, human: profile.manualSteps(),
                stepDeadline: (stepTimeout ?? profile.manifest.settle) * testbed.slowdown)
        } catch DrillEnding.failed(let reason) {
            failedStep = reason
        }
        try await checkLinks(in: testbed, recordingIn: run)
        if let failedStep { await run.record("the runbook", holds: false, seen: failedStep) }
    }

    /// Waits for one link after the other, up to the first that does not hold.
    private func checkLinks(in testbed: Testbed, recordingIn run: CheckRun) async throws {
        for (index, (name, probe)) in links.enumerated() {
            do {
                let seen = try await eventually(
                    name, within: within * testbed.slowdown, every: probe.interval * testbed.slowdown
                ) { try await probe.check(in: testbed) }
                await run.record("link \"\(name)\"", holds: true, seen: seen)
            } catch let error as WaitError {
                await run.record("link \"\(name)\"", holds: false, seen: error.lastSeen)
                let later = links.dropFirst(index + 1).map(\.name).joined(separator: ", ")
                if !later.isEmpty { await run.note("Not checked after the broken link: \(later).") }
                return
            }
        }
    }
}
