import Boundary
import DrillManifest
import Evidence
import Machines
import Operator
package import Provisioning
package import Runbooks
import StrictYAML

/// `section.follow`: follows another section of the runbook, such as the one that takes a backup.
package struct SectionAction: Action, Component {
    static let keys = ["section", "timeout"]

    package let title: String
    package let target = "the lab"
    private let runbook: RunbookFile
    private let timeout: Duration

    init(_ keys: YAMLMapping, _ components: Components) throws {
        let node = try keys.require("section")
        guard let file = components.runbook else { throw node.error("the profile has no runbook") }
        runbook = file
        title = try node.string()
        timeout = try keys["timeout"]?.duration() ?? .seconds(300)
        // Ignore a runbook that cannot be read, since that is reported elsewhere.
        if !file.settings.isBorrowed, let text = try? file.read(),
            text.sections(titled: title, drill: title).isEmpty
        {
            throw node.error("\(text.name) has no section \"\(title)\"")
        }
    }

    package var summary: String { "the section \"\(title)\"" }

    package func perform(in testbed: Testbed) async throws {
        try await testbed.follow(
            runbook.read().section(titled: title, drill: title, case: nil), timeout: timeout)
    }
}

extension Testbed {
    /// Follows a section that is no recovery, and so leaves no steps in the evidence.
    ///
    /// - Throws: `NotYet` with the line of the step that has failed.
    package func follow(_ section: Section, timeout: Duration) async throws {
        let launch = try ShellLaunch(in: sandbox.namespace, root: root, folder: "\(sandbox.folder)/steps")
        let human = try SimulatedHuman(table: .empty, secrets: SecretStore(folder: sandbox.safe).secrets())
        let outcome = try await OperatorShell.with(launch) {
            await SectionFollower.follow(
                section, in: $0, human: human, stepDeadline: timeout * slowdown)
        }
        try Task.checkCancellation()
        if let message = outcome.message { throw NotYet(message) }
    }
}
