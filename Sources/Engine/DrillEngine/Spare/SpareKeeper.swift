import Basics
import Boundary
import DrillLab
import DrillManifest
import Evidence
import Foundation
package import Machines

/// A process that prepares one lab after a command has ended, and lends its spare sandbox to the next command.
///
/// Each keeper has a folder below `spares`, with this record in it. A command claims the spare by removing the record.
package struct SpareKeeper: Codable, Sendable {
    struct Loan: Codable, Sendable {
        let sandbox: SandboxLoan
        let reading: EarlyReading?
        let began: ContinuousClock.Instant
    }

    /// The question is the folder of the checkpoint that the command needs.
    typealias Request = LabRequest<String, Loan?>

    package let process: ProcessIdentity
    let folder: String
    private let project: String?
    private let profile: String
    /// The digest of all that goes into its lab; nil until it has read the files.
    private var key: String?

    private var record: String { "\(folder)/keeper.json" }

    var isClaimed: Bool { !FileManager.default.fileExists(atPath: record) }

    private static func folder(in runs: RunFolders) -> String { "\(runs.root)/spares" }

    /// Makes this process a keeper; ``withdraw()`` must follow.
    package init(of environment: DrillEnvironment) throws {
        guard let process = ProcessIdentity.current else {
            throw DrillError("cannot read the start time of this process", next: "mount /proc")
        }
        self.process = process
        folder = "\(Self.folder(in: environment.runs))/\(process.pid)"
        project = SandboxRoll.currentProject
        profile = environment.profile.name
        try HostFiles.makePrivateFolder(folder)
        try save(self, at: record)
    }

    package func withdraw() { try? FileManager.default.removeItem(atPath: folder) }

    /// The keepers of this project whose spare nobody has claimed; the folders of dead keepers are removed.
    package static func all(in runs: RunFolders) -> [SpareKeeper] {
        let folder = folder(in: runs)
        return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).compactMap { name in
            let keeper = saved(SpareKeeper.self, at: "\(folder)/\(name)/keeper.json")
            guard (keeper?.process ?? Int32(name).flatMap(ProcessIdentity.init))?.isAlive == true else {
                try? FileManager.default.removeItem(atPath: "\(folder)/\(name)")
                return nil
            }
            return keeper?.project == SandboxRoll.currentProject ? keeper : nil
        }
    }

    /// Makes it tear its labs down and exit, and does not wait for that.
    package func dismiss() {
        if unlink(record) == 0, process.isAlive { kill(process.pid, SIGTERM) }
    }

    /// Publishes which lab this keeper prepares; false if another keeper has the same lab, or this one is dismissed.
    func announce(_ builder: CheckpointBuilder, in runs: RunFolders) async throws -> Bool {
        var announced = self
        announced.key = try builder.keyOfSpare
        return try await runs.inTurn("spares") {
            let all = Self.all(in: runs)
            guard all.contains(where: { $0.process == process }),
                !all.contains(where: { $0.key == announced.key })
            else {
                return false
            }
            try save(announced, at: record)
            return true
        }
    }

    /// Returns the keeper that prepares a builder's lab, and dismisses the profile's others, which would slow it down.
    static func find(for builder: CheckpointBuilder, in runs: RunFolders) async throws -> SpareKeeper? {
        let profile = builder.plan.profile
        @Sendable func keepers() -> [SpareKeeper] { Self.all(in: runs).filter { $0.profile == profile } }
        guard !keepers().isEmpty else { return nil }
        let key = try builder.keyOfSpare
        // A command in a script may come before the keepers have read their files.
        try? await eventually("the spares are known", within: .seconds(3)) {
            keepers().contains { $0.key == key } || keepers().allSatisfy { $0.key != nil } ? () : nil
        }
        let all = keepers()
        for other in all where other.key != key { other.dismiss() }
        return all.first { $0.key == key }
    }

    /// Takes over its spare sandbox, even if that is still starting; nil if it has none, or another case was first.
    func take(for fixture: DrillFixture) async -> SpareSandbox.Taken? {
        guard fixture.checkpoint.virtualization == nil, !isClaimed else { return nil }
        var loan: Loan?
        let sandbox = try? await fixture.builder.borrow(fixture.checkpoint) {
            guard unlink(record) == 0 else { return nil }
            loan = try await Request.send(
                fixture.checkpoint.entry.path, in: folder, to: process, within: .seconds(600))
            return loan?.sandbox
        }
        guard let sandbox, let loan else { return nil }
        return .init(sandbox: sandbox, reading: loan.reading, began: loan.began)
    }
}

extension CheckpointBuilder {
    /// The digest of all that a restored sandbox depends on, which is known before its checkpoint is built.
    fileprivate var keyOfSpare: String {
        get throws {
            var key = CacheKey()
            let built = try FileManager.default.attributesOfItem(atPath: DetachedProcess.program)[
                .modificationDate]
            key.add(
                "program",
                string: "\(DetachedProcess.program) \((built as? Date)?.timeIntervalSince1970 ?? 0)")
            key.add("provider", string: provider.name)
            key.add("tools", string: tools)
            try key.add("files", folder: plan.folder, except: plan.runbook)
            key.add("production", string: "\(plan.production)")
            key.add("provisioning", string: profile.provisioningSettings)
            key.add("deployment", string: try profile.deployedInputs() ?? "")
            return key.digest
        }
    }
}
