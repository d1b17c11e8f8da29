import Boundary
package import DrillManifest
package import FaultsAndProbes
package import Runbooks
import StrictYAML

/// The gate `Canary`: follows a runbook that adds a new app, then checks a chain of probes ("links") in order.
///
/// The section is also judged as a change, so it must not harm the other apps.
package struct Canary: Sendable {

    private let runbook: RunbookSettings
    package let title: String
    package let stepTimeout: Duration?
    /// How long each link may take to hold, once the one before it does.
    package let within: Duration
    /// The links in their order; each may rely on those before it.
    package let links: [(name: String, probe: any Probe)]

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
    package func section(in files: ProfileFiles) throws -> Section {
        try Runbook(contentsOf: "\(files.folder)/\(runbook.path)", settings: runbook)
            .section(titled: title, drill: "Canary", case: nil)
    }

}
